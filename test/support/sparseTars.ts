import { gunzipSync } from 'node:zlib';

/**
 * Two sparse files archived by GNU tar, in its own format and in PAX 0.1 and 1.0. `hole.log` has one line
 * after 100,000 zeros, and `many.log` has eight lines at multiples of 64 KiB.
 */
export const SPARSE_TARS = {
  gnu: decompress(
    'H4sIAAAAAAACA+3XUUrDQBAG4PjqKXICyWw36UE8QZBqH6qFNj54e2stlNoGoVil6/e97DKEDEwgzD9fLmZ3i+VTdUHNRpfz9tz4' +
      'ek5S21aR25Sn0yZ/1KONLqr6vvoFr+uhX9V11X/zXH/J6TST44ns6vv7bmrnNti+CACuQv84zFZ1X883e8qtcfy45/7l7U/3v/i8' +
      'H+x/KVK0/2r/O5hM7O9ppJ5H6t1x/Wb/nuZ09xjpHiPdY6R7dKfr6fC7n7fFchHrYTUbHuZ14+cKAAAAxef/kP8BAACg+Pyf5H8A' +
      'AAAoPv9P5H8AAAAoPv9n+R8AAACKz/+t/A8AAADF5/9O/gcAAIDi8/9U/gcAAAAAAAAAuErvfQKbWACgAAA=',
  ),
  'pax 0.1': decompress(
    'H4sIAAAAAAACA+3X3W7aMBiA4RznKnIBUfDPZzs+4HTt0TRp2gV4LFvRoFRJKnW7+oUGpFK6daoY1dL3OYmFCQI5Dnmr2Yd0d9mk' +
      'L03bza42q6Zabb5lp6UGXuT+OHh8VMabTIszEoKS7etaB2uy4i47g9uuT+3wVbK3yfji4v2nqrtJbddU3fJnM9fDkmibH85c364/' +
      'rzaL793c5KY+mEnrZr6/cnJ7MLdON/NYWyWlDiqW4yeXKreqSP1yOE+HGIJ2YqXyUWKtXfTb2cXRrLPKiJM6z3BC1WxYro/3q/Vu' +
      'OaxhtCKnvg88s/+tce7R/hfrfFaoc+7/9Mz70l/8yIc/DgAAvFj62jdtkYrtIwmPfv/i+e9B/63T9Y9X6D9Rx/0nlv57pf4bFsLU' +
      '9W/7Lz7Vf/srJ9f6KABVKSr60jtn/TjUVqtgduPovarHsfFGi4xja4Kvd6faaI3enSuuDm537vhNX9qTWpnoQv7W9/8T/Xfi+8Af' +
      '978ex0f95+i/c+j6tukXV4XizxUAAAAAgMna97+m/wEAAAAAmHz/G/ofAAAAAIDJ97+l/wEAAAAAmHz/C/0PAAAAAMDk+9/R/wAA' +
      'AAAATL7/Pf0PAAAAAMDk+z/Q/wAAAAAAAAAAAMB/7xdEQT4JAKAAAA==',
  ),
  'pax 1.0': decompress(
    'H4sIAAAAAAACA+3d3WrbMBjGcR/7KnwFjj5eSdZBTtcejUHpBYjOWzPyMWwPul595caFkLJ1jDRrvf/vxEKyIEZ6jR6fpF58SneX' +
      'bfrcdv3idrdu6/Xua3FaKvMij9fs+KqMmEKLMxKCkrFf62BVUd0VZ/CjH1KXf0rxfzKmuvh4XfffU9e39SZ923VLXR71rra5V5Wm' +
      'Oezdpk27fNoxpVWHY12b1v3qvl3qvLzajqNpWOX7dYghaCdWah8lNtpFP47ePBt1Nu8LJ01Z4BXVi7xsV4+r9mGV1zJaG079Hnih' +
      '/sU4d1T/Yr0uKnXO+k8v3Jf+4CEPH+691H8ZG6uk1EHFcqpWRc0BAIB/KH0Z2q5K1Xgk5VjyGuf/g/y/SdufbyT/iyP/v4P8/7Rj' +
      'fpX/86Kapvm7/K+ViS5Q9OfP/yd+D/y2/rUaU+fz/K/I/+cQc9oXlYvQO2f9vqlz6QUztaP3qtm3jTdaZN+2JvhmmmqjNXqaK64J' +
      'bpo7FT+fE96wfuja4ea2YpEAAAAAAJh//tfkfwAAAAAAZp//DfkfAAAAAIDZ539L/gcAAAAAYPb5X8j/AAAAAADMPv878j8AAAAA' +
      'ALPP/578DwAAAADA7PM//7MKAAAAAAAAAMB8PADgiGY5AKAAAA==',
  ),
};

function decompress(base64: string): Buffer {
  return gunzipSync(Buffer.from(base64, 'base64'));
}
