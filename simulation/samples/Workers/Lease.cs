namespace Workers;

/// <summary>Leak 3: a disposal during the start finds no timer, and the start creates it afterwards.</summary>
internal sealed class Lease(bool isRepaired) : IAsyncDisposable
{
    private Timer? _renewal;
    private int _renewals;

    public Task Acquired { get; private set; } = Task.CompletedTask;

    public void Start() => Acquired = AcquireAsync();

    public async ValueTask DisposeAsync()
    {
        if (isRepaired)
        {
            await Acquired;
        }

        if (_renewal is not null)
        {
            await _renewal.DisposeAsync();
        }
    }

    private async Task AcquireAsync()
    {
        await Task.Delay(50).ConfigureAwait(false);
        _renewal = new Timer(_ => Interlocked.Increment(ref _renewals), null, 1000, 1000);
    }
}
