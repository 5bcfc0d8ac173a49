// Two threads that take two locks in opposite orders can deadlock, even if they never overlap in any run. But the program may keep them
// apart in a way that no check sees. So a run only numbers the requests for a lock under another one, and returns those that have an
// opposite. A further run holds the thread at one of them until its opposite comes, and only that deadlock fails the test.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Interception.Races;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Finds the locks that the user's code and its packages take in opposite orders, and forces their deadlock.</summary>
internal sealed class LockOrderCheck(InterceptedRun run)
{
    private const int PairsMax = 16;

    private static readonly TimeSpan HoldMax = TimeSpan.FromMinutes(1);

    private readonly LockOrders<Nested?> _orders = new(static _ => { });
    private readonly OrderedDictionary<string, (int Count, int[] Requests)> _pairs = new(StringComparer.Ordinal);
    private int _locks;
    private int _requests;
    private int _forced;
    private Nested? _held;

    /// <summary>The numbers of both requests, for each pair of places.</summary>
    public IEnumerable<int> Opposed => _pairs.Values.SelectMany(static pair => pair.Requests);

    /// <summary>Is called before each attempt to take a lock.</summary>
    public void Request(object gate)
    {
        // Only the point before a request of rewritten code without a timeout has such a place.
        (string? place, run.Preemptions.LatestPlace) = (run.Preemptions.LatestPlace, null);
        if (place is null || !IsRequest(place) || run.Preemptions.Preemptible is not { } process || run.World.Scheduler.HasPicks)
        {
            return;
        }

        RunThread self = run.Baton.EnsureSelf();
        List<object> held = self.Locks.Requested;
        using (new RealScope())
        {
            held.RemoveAll(static one => !HeldLocks.IsHeld(one));
            if (HeldLocks.IsHeld(gate))
            {
                return;
            }
        }

        Nested? request = held.Count == 0 ? null : InterceptedRun.Really(() => Compare(self, gate, place.Split(", ")[0]));
        held.Add(gate);
        if (request is not null && request.Number == _forced && run.Preemptions.CanPark())
        {
            Hold(process, request, place);
        }
    }

    private static bool IsRequest(string place) => place.AsSpan(place.LastIndexOf(',') + 1)
        is " before Monitor.Enter" or " before Lock.Enter" or " before Lock.EnterScope";

    private Nested Compare(RunThread self, object gate, string place)
    {
        if (++_requests == 1 && run.World.ChooseOptional(PreemptionSites.Deadlock, PreemptionSites.Bound) == PreemptionSites.Bound - 1)
        {
            _forced = (int)run.World.ChooseOptional(PreemptionSites.Request, PreemptionSites.Bound);
        }

        var request = new Nested(_requests, place, [.. self.Locks.Requested.Select(NameOf)], NameOf(gate));
        _held = _held is { } other && other.Held.Contains(request.Wanted) && request.Held.Contains(other.Wanted) ? null : _held;

        // Any two steps of the pool may run at once.
        object actor = self.Kind == RunThreadKind.Worker ? request : self;
        if (_orders.Add(actor, request.Held, request.Wanted, request) is { } opposite)
        {
            Note(opposite, request);
        }

        return request;
    }

    // A program may keep the orders apart only in some of its phases. So the seed chooses among the occurrences of two places.
    private void Note(Nested first, Nested second)
    {
        string places = string.Join(" and ", new[] { first.Place, second.Place }.Order(StringComparer.Ordinal));
        if (_pairs.TryGetValue(places, out (int Count, int[] Requests) known) || _pairs.Count < PairsMax)
        {
            bool isChosen = StableHash.Mix(StableHash.Combine(run.World.Options.Seed, (ulong)known.Count)) % (ulong)(known.Count + 1) == 0;
            _pairs[places] = (known.Count + 1, isChosen ? [first.Number, second.Number] : known.Requests);
            run.World.Findings.CountOpposedLocks(places);
        }
    }

    private string NameOf(object gate)
    {
        AddressTable<string> names = run.Part<AddressTable<string>>();
        if (names.Find(gate) is not { } name)
        {
            names.Add(gate, name = FormattableString.Invariant($"{++_locks}"));
        }

        return name;
    }

    private void Hold(Incarnation process, Nested request, string place)
    {
        _held = request;
        run.Stalls.Record(process, $"{place}, until another thread takes the locks in the opposite order");
        bool HasMet() => _held is null;
        if (!run.Waits.Wait("its turn", HoldMax, HasMet, HasMet, isInterruptible: false))
        {
            run.World.Scheduler.Halt();
        }
    }

    private sealed record Nested(int Number, string Place, string[] Held, string Wanted);
}
