-- Performs a user's actions on the leader's log in Neovim, and prints the results as JSON.

local function press(keys)
  vim.api.nvim_feedkeys(vim.keycode(keys), 'mtx', false)
end

local function await(what, is_ready)
  if not vim.wait(60000, is_ready, 10) then error('There is no ' .. what) end
end

local function location(buffer, line)
  return vim.fn.fnamemodify(vim.fn.bufname(buffer), ':.') .. ':' .. line
end

local function locations(list)
  return vim.tbl_map(function(item) return location(item.bufnr, item.lnum) end, list)
end

local function popup()
  for _, window in ipairs(vim.api.nvim_list_wins()) do
    if vim.api.nvim_win_get_config(window).relative ~= '' then return vim.api.nvim_win_get_buf(window) end
  end
end

local results = {}
vim.cmd.edit('zk-9-node-143/zookeeper.log')
local log = vim.api.nvim_get_current_win()
await('language server', function()
  return vim.lsp.get_clients({ bufnr = 0 })[1] and vim.lsp.get_clients({ bufnr = 0 })[1].initialized
end)

press('226G/0x<CR>')
press('K')
await('hover', popup)
results.hover = vim.api.nvim_buf_get_lines(popup(), 0, -1, false)

press('grr')
await('reference', function() return #vim.fn.getqflist() > 0 end)
results.references = locations(vim.fn.getqflist())
vim.fn.setqflist({})

vim.api.nvim_set_current_win(log)
press('228G')
press('gri')
await('line of another log', function() return #vim.fn.getqflist() > 0 end)
results.otherLogs = locations(vim.fn.getqflist())
vim.fn.search('Full GC')
press('<CR>')
results.jump = location(vim.api.nvim_get_current_buf(), vim.fn.line('.'))

vim.cmd.edit('zk-9-node-143/zookeeper.log')
press('gO')
await('outline', function() return #vim.fn.getloclist(0) > 0 end)
results.outline = vim.tbl_map(function(item) return item.text end, vim.fn.getloclist(0))

io.stdout:write(vim.json.encode(results))
