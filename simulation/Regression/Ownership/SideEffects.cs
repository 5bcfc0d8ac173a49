using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Hosts;

namespace SimGraph.Regression.Ownership;

/// <summary>Ends a search when its request has an effect that is not undone. Create it before the test's request begins.</summary>
internal sealed class SideEffects : IDisposable
{
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(1);

    private readonly WorkerGuard _guard;
    private readonly WorkerWatch? _workers;
    private readonly ContentWatch? _files;
    private bool _hasCopy;

    public SideEffects(IServiceProvider services, TrialOptions options, TestHosts hosts, DatabaseEvents events)
    {
        _guard = services.GetRequiredService<WorkerGuard>();
        _guard.IsActive &= !options.DisposableDatabase;
        _files = options.DisposableContentRoot ? null : new(services.GetRequiredService<IWebHostEnvironment>());
        _workers = options.DisposableDatabase ? null : new(services, hosts, events);
    }

    /// <summary>Call it before the first restoration.</summary>
    public void CheckOriginal(SavedState state)
    {
        // A row of another client may pass for that of a trigger, if both commit at the same moment. A busy client soon writes again.
        if (state.Advance().Ledgers.Any(static ledger => ledger.HasUncountedRows && ledger.Database.Dialect.ReadsPastWriters))
        {
            Thread.Sleep(QuietTime);
        }

        CheckThoroughly(state);
    }

    /// <summary>Call it before the first copy is sent.</summary>
    public void GuardWorkers() => _guard.IsActive = _workers is not null;

    public void CheckCopy(SavedState state)
    {
        Check(state, isThorough: !_hasCopy);
        _hasCopy = true;
    }

    public void CheckThoroughly(SavedState state) => Check(state, isThorough: true);

    public void Dispose() => _workers?.Dispose();

    private void Check(SavedState state, bool isThorough)
    {
        _workers?.Check(waits: isThorough);
        _files?.Check(state);
        foreach (RowLedger ledger in isThorough ? state.Ledgers : [])
        {
            ledger.CheckUncopiedTables();
        }
    }
}
