import type { Failure } from './failure.ts';

/** Failures of the disk, the operating system and the JVM. */
export const HOST_FAILURES = {
  diskFull: {
    pattern: /No space left on device|Disk quota exceeded|not enough space on the disk/,
    category: 'disk',
    title: 'Disk full',
    meaning: 'The disk is full, and the server stops if it cannot write.',
    check:
      'Check df -h and df -i for dataDir and dataLogDir, and enlarge the volume. Do not delete data files by hand.',
    client: { meaning: "A disk of the client's host is full.", check: 'Check df -h and df -i on that host.' },
  },
  diskError: {
    pattern: /Input\/output error|Stale (?:NFS )?file handle|Structure needs cleaning|SyncFailedException/,
    category: 'disk',
    title: 'Disk error',
    meaning: 'The disk or its file system returns errors.',
    check: 'Check dmesg and how the volume is mounted.',
  },
  readOnly: {
    pattern: /Read-only file system/,
    category: 'disk',
    title: 'Read-only file system',
    meaning: 'The file system is mounted read-only, on purpose or after an error.',
    check: 'Check dmesg and how the volume is mounted.',
  },
  noAccess: {
    pattern:
      /^AccessDeniedException|^(?:FileNotFound|FileSystem)Exception: .{0,300}(?:Permission denied|Access is denied|not permitted)|(?:Cannot write to|Unable to create) (?:data|snap) directory/,
    inContext:
      /Permission denied|AccessDeniedException|Access is denied|Operation not permitted|dub path \S{1,200} writable\] FAILED/,
    category: 'disk',
    title: 'No access to a file',
    meaning: 'The user that runs this process cannot access this path.',
    check: 'Check its owner and permissions (fsGroup in Kubernetes).',
  },
  fileLocked: {
    pattern: /used by another process|Device or resource busy/,
    category: 'disk',
    title: 'File in use',
    meaning: 'Another process or a mount is using the file.',
    check: 'Look for a second instance, a virus scanner or a backup.',
  },
  tooManyFiles: {
    pattern: /Too many open files/,
    category: 'file-limit',
    title: 'Out of file descriptors',
    meaning: 'This process has no file descriptors left, so it cannot open a socket or a file.',
    check:
      'Look for leaked connections or files with lsof -p PID. If there is no leak, raise its limit of open files (ulimit -n, LimitNOFILE).',
  },
  noThreads: {
    pattern: /[Uu]nable to create (?:new )?native thread/,
    category: 'memory',
    title: 'Out of threads',
    meaning: 'The operating system refused another thread. This is not a lack of heap.',
    check:
      'Look for leaked threads in a thread dump. Check ulimit -u, TasksMax, the pids limit and the free memory.',
  },
  nativeMemory: {
    pattern:
      /^OutOfDirectMemoryError|^OutOfMemoryError: .{0,60}(?:[Dd]irect buffer|Metaspace|PermGen|class space|Map failed)|Cannot allocate memory/,
    category: 'memory',
    title: 'Out of native memory',
    meaning: 'The JVM ran out of memory outside the heap.',
    check:
      'Check the free memory of the host or container, and limits such as MaxDirectMemorySize and MaxMetaspaceSize.',
  },
  otherMemory: {
    pattern: /^OutOfMemoryError: (?!Java heap|GC overhead)/,
    category: 'memory',
    title: 'Out of memory',
    meaning: 'The JVM ran out of memory, so any part of the process may fail from here on.',
    check: 'Look up which limit that message names. It may not be the size of the heap.',
  },
  outOfMemory: {
    pattern: /^OutOfMemoryError/,
    inContext: /OutOfMemoryError/,
    category: 'memory',
    title: 'Out of memory',
    meaning: 'The JVM ran out of memory, so any part of the process may fail from here on.',
    check:
      'All znodes and watches must fit in the heap. Compare -Xmx with the size of the newest snapshot, and raise it if the host has memory to spare.',
    client: { check: "Check the application's heap (-Xmx) and its GC log." },
  },
  classNotInitialised: {
    pattern: /^NoClassDefFoundError: Could not initialize class/,
    title: 'Class not initialised',
    meaning: 'The class exists, but its initialisation failed earlier.',
    check: 'Find the first ExceptionInInitializerError of this process, which has the reason.',
  },
  missingClass: {
    pattern: /^(?:ClassNotFoundException|NoClassDefFoundError)/,
    category: 'internal-error',
    title: 'Class not found',
    meaning:
      'A JAR is missing from the class path or has the wrong version, or a setting names a class that does not exist.',
    check:
      'Add the JAR that has this class, or correct the name. An application that embeds the server must add metrics-core and snappy-java itself from 3.6.',
    client: {
      check:
        "Check the application's dependencies for the JAR that has this class. After an undeploy, close the client instead, because its classes are gone.",
    },
  },
  oldJvm: {
    pattern: /^UnsupportedClassVersionError|^NoSuchMethodError: .{0,40}java\.nio\.\w{0,10}Buffer\./,
    category: 'internal-error',
    title: 'JVM too old',
    meaning: 'A JAR was built for a newer Java than the one that runs it.',
    check: 'Point JAVA_HOME to a newer JDK.',
  },
  cgroups: {
    pattern: /^NullPointerException/,
    frame: /jdk\.internal\.platform\./,
    category: 'internal-error',
    title: 'JDK cannot read cgroups',
    meaning: 'This JDK fails to read the cgroups of its host. That is a bug in the JDK, not in ZooKeeper.',
    check: 'Use the latest update of the JDK, or an image that has it.',
  },
  incompatibleJars: {
    pattern:
      /^(?:NoSuchMethod|NoSuchField|AbstractMethod|IncompatibleClassChange|IllegalAccess|Linkage|Verify)Error/,
    category: 'internal-error',
    title: 'Incompatible JARs',
    meaning: 'The classpath contains incompatible JAR versions.',
    check: 'Find each JAR that has this class, and keep only the version that its caller needs.',
  },
  nativeLibrary: {
    pattern: /^(?:UnsatisfiedLink|Snappy)Error/,
    category: 'internal-error',
    title: 'Native library not loaded',
    meaning: 'The JVM could not load a native library.',
    check:
      'Check that it fits the CPU and the C library, and that the temporary directory is writable and not mounted noexec.',
  },
} satisfies Record<string, Failure>;
