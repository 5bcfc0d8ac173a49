// A lease keeps two workers from doing the same work. It does not make the work count once; the key of a turn does that. Only the clock
// of the server is used, and its restart renews each lease, because no worker could renew one meanwhile. A promoted standby and a server
// that recovers from the crash of a backend keep their start time. But both empty the unlogged table `lease_epoch`, and the next
// worker that asks for a lease writes the current time into it.
//
// Advisory locks cannot serve as leases, because a restart of the server drops them. A block that outlives its lease runs twice, and
// counts once.

using System.Data.Common;
using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>Reserves named work for one worker, one piece at a time, and renews the reservation while the worker lives.</summary>
internal sealed class Leases : IAsyncDisposable
{
    private const int RenewalsPerLease = 4;
    private static readonly TimeSpan RenewalIntervalMax = TimeSpan.FromMinutes(1);

    private const string AvailableSince = "greatest(pg_postmaster_start_time(), (SELECT coalesce(min(began), now()) FROM lease_epoch))";
    private const string IsOfOther = $"lease.worker <> @p0 AND greatest(lease.renewed, {AvailableSince}) + lease.duration > now()";

    private const string Take =
        $"""
        WITH epoch AS (INSERT INTO lease_epoch SELECT now() WHERE NOT EXISTS (SELECT 1 FROM lease_epoch))
        INSERT INTO lease
        SELECT wanted.work, @p0, now(), @p1 FROM unnest(@p2) WITH ORDINALITY AS wanted (work, rank)
        WHERE NOT EXISTS (SELECT 1 FROM lease WHERE lease.work = wanted.work AND {IsOfOther}) ORDER BY wanted.rank LIMIT 1
        ON CONFLICT (work) DO UPDATE SET worker = @p0, renewed = now(), duration = @p1 WHERE NOT ({IsOfOther})
        RETURNING work
        """;

    private const string Delete = "DELETE FROM lease WHERE worker = @p0";

    private readonly string _worker = Guid.NewGuid().ToString("N");
    private readonly SoakDatabase _database;
    private readonly FleetOptions _fleet;
    private readonly PeriodicTimer _timer;
    private readonly Task _renewals;

    public Leases(SoakDatabase database, FleetOptions fleet)
    {
        (_database, _fleet) = (database, fleet);
        TimeSpan interval = fleet.Lease / RenewalsPerLease;
        _timer = new PeriodicTimer(interval < RenewalIntervalMax ? interval : RenewalIntervalMax);
        _renewals = RenewAsync();
    }

    /// <summary>Reserves the first of these that no living worker has, and returns its index; null if there is none.</summary>
    public int? TryTake(params string[] wanted) =>
        _database.Query(Take, _worker, _fleet.Lease, wanted) is [[string taken]] ? Array.IndexOf(wanted, taken) : null;

    public void Release() => _database.Execute(Delete, _worker);

    /// <summary>Also releases unfinished work, so that another worker can take it at once.</summary>
    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
#pragma warning disable VSTHRD003 // The constructor has started it, without a synchronization context.
        await _renewals;
#pragma warning restore VSTHRD003
    }

    // The worker uses its own connection at the same time.
    private async Task RenewAsync()
    {
        using var database = SoakDatabase.OfServer(_fleet.ConnectionString, Reconnection.Once());
        while (await _timer.WaitForNextTickAsync())
        {
            TryExecute("UPDATE lease SET renewed = now() WHERE worker = @p0");
        }

        TryExecute(Delete);

        void TryExecute(string statement)
        {
            try
            {
                database.Execute(statement, _worker);
            }
            catch (Exception exception) when (exception is DbException or System.Net.Sockets.SocketException)
            {
                // The worker itself reports an outage. At worst its lease expires, and the work is done twice.
            }
        }
    }
}
