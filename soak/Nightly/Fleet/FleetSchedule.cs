// All workers of a campaign that have the same build share one session. Its work is cut into numbered blocks. A block is stored as the
// turn with its number, which is a primary key, so it counts exactly once. There is no queue that could disagree with the results: a
// block is open as long as its turn is missing.
//
// Without a queue, no crash can leave a block done in one place and missing in another. A job library such as Hangfire would keep a second
// record of progress, and has retries of its own that a worker can neither bound nor report.

using System.Diagnostics;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>One worker of a campaign. It takes open blocks until all are stored, or its time is up.</summary>
internal sealed class FleetSchedule(SoakSession session, SoakState state, Leases leases, IFleetWork work, Terminal terminal)
{
    /// <summary>The lease for explaining and announcing failures. All sessions share it, because they share the failures.</summary>
    private const string Diagnosing = "diagnosis";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>This long after the end of the time, a running block is cancelled, and stays open.</summary>
    private static readonly TimeSpan GraceTime = TimeSpan.FromSeconds(30);

    /// <summary>The longest delay that a timer accepts.</summary>
    private static readonly TimeSpan DelayMax = TimeSpan.FromDays(49);

    private int[] _open = [.. Enumerable.Range(0, work.Blocks.Count)];

    /// <summary>How much of the campaign all workers had stored when this one last looked.</summary>
    public string Progress
    {
        get
        {
            long seeds = work.Blocks.Sum(), missing = _open.Sum(block => work.Blocks[block]);
            return $"{Quantity.Count(seeds - missing)} of {Quantity.Count(seeds, "seed")}, "
                + $"{Quantity.Count(work.Blocks.Count - _open.Length)} of {Quantity.Count(work.Blocks.Count, "block")}";
        }
    }

    public bool IsComplete => _open is [];

    public async Task RunAsync(TimeSpan time, Reconnection reconnection)
    {
        var clock = Stopwatch.StartNew();
        reconnection.TimeLeft = () => time - clock.Elapsed;
        using var overdue = CancellationTokenSource.CreateLinkedTokenSource(terminal.Interrupted);
        overdue.CancelAfter(time < DelayMax ? time + GraceTime : DelayMax);
        string? shown = null;
        bool isDiagnosed = false;
        while (true)
        {
            terminal.Interrupted.ThrowIfCancellationRequested();

            // Each time, because a server that was restored from a backup may have lost the session.
            state.Begin();
            _open = [.. Enumerable.Range(0, work.Blocks.Count).Except(state.Blocks(work.Blocks.Count))];
            if (shown != Progress)
            {
                terminal.Out.WriteLine($"Campaign: {shown = Progress}");
                isDiagnosed = false;
            }

            // This also covers what a killed worker has found and not announced.
            isDiagnosed = isDiagnosed || await TryDiagnoseAsync();
            if ((IsComplete && isDiagnosed) || clock.Elapsed >= time)
            {
                await RenewReportsAsync();
                return;
            }

            if (!await TryExploreAsync(overdue.Token))
            {
                await Task.Delay(PollInterval, terminal.Interrupted);
            }
        }
    }

    // False while another worker does it.
    private async Task<bool> TryDiagnoseAsync()
    {
        if (session.NextUndiagnosed() is null)
        {
            return true;
        }

        if (leases.TryTake(Diagnosing) is null)
        {
            return false;
        }

        await session.DiagnoseAsync(terminal.Interrupted);
        leases.Release();
        return true;
    }

    // The workers that end meanwhile show the earlier reports.
    private async Task RenewReportsAsync()
    {
        if (IsComplete && state.Known.Failures.Any(static one => one.Occurred) && leases.TryTake(Diagnosing) is not null)
        {
            await session.RenewReportsAsync(terminal.Interrupted);
            leases.Release();
        }
    }

    // False if other workers have all open blocks.
    private async Task<bool> TryExploreAsync(CancellationToken overdue)
    {
        if (leases.TryTake(Array.ConvertAll(_open, block => $"{state.Id} {block}")) is not { } index)
        {
            return false;
        }

        try
        {
            // Another worker may have stored it since the open blocks were read.
            if (!state.HasTurn(_open[index]))
            {
                await work.RunAsync(_open[index], overdue);
            }
        }
        catch (OperationCanceledException) when (overdue.IsCancellationRequested && !terminal.Interrupted.IsCancellationRequested)
        {
            // The block stays open.
        }

        leases.Release();
        return true;
    }
}
