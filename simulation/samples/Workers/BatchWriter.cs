using System.Threading.Channels;

namespace Workers;

/// <summary>Leak 1: the stop signals its loop, but does not await it. The last lines reach the file after the stop.</summary>
internal sealed class BatchWriter(string path, bool isRepaired)
{
    private readonly Channel<string> _lines = Channel.CreateBounded<string>(100);
    private Task _loop = Task.CompletedTask;

    public void Start() => _loop = FlushLoopAsync();

    public ValueTask AddAsync(string line) => _lines.Writer.WriteAsync(line);

    public Task StopAsync()
    {
        _lines.Writer.Complete();
        return isRepaired ? _loop : Task.CompletedTask;
    }

    private async Task FlushLoopAsync()
    {
        await foreach (string line in _lines.Reader.ReadAllAsync().ConfigureAwait(false))
        {
            await Task.Delay(100).ConfigureAwait(false);
            await File.AppendAllTextAsync(path, line).ConfigureAwait(false);
        }
    }
}
