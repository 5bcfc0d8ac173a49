using System.Collections.Immutable;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Engine;

/// <summary>The hashes of the states that the schedules of one test have reached. A soak session reports them.</summary>
internal sealed class VisitedStates
{
    private readonly SortedSet<ulong> _all = [];
    private readonly SortedSet<ulong> _new = [];
    private ImmutableList<ScheduleContent> _schedules = [];

    /// <summary>Those of the running test. Tests run one at a time.</summary>
    internal static VisitedStates OfTest { get; set; } = new();

    internal void Add(ulong state)
    {
        if (_all.Add(state))
        {
            _new.Add(state);
        }
    }

    /// <summary>Records a schedule, with the states that it was the first to reach.</summary>
    /// <param name="events">See <see cref="ScheduleContent.Events"/>.</param>
    internal void EndSchedule(IEnumerable<string> events)
    {
        _schedules = _schedules.Add(new ScheduleContent(_new.ToArray(), events.ToArray()));
        _new.Clear();
    }

    /// <summary>Returns the schedules that have ended since the previous call.</summary>
    internal ImmutableList<ScheduleContent> TakeSchedules()
    {
        (ImmutableList<ScheduleContent> ended, _schedules) = (_schedules, []);
        return ended;
    }
}
