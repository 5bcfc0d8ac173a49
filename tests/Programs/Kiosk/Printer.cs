namespace Kiosk;

internal sealed class Printer
{
    private volatile bool _isStopped;

    public bool IsStopped => _isStopped;

    public void Start() => _ = PrintAsync();

    // The bug: nothing awaits the loop, so it prints once more.
    public void Stop() => _isStopped = true;

    private async Task PrintAsync()
    {
        while (!_isStopped)
        {
            await Task.Delay(100).ConfigureAwait(false);
            await File.AppendAllTextAsync("/tmp/receipts", "receipt\n").ConfigureAwait(false);
        }
    }
}
