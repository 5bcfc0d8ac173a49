// Such a trigger has no task until it fires, so the run repeats its seed step for step. Afterwards, other faults are omitted and the final
// checks begin soon, because later restarts and elections often repair the damage. In another build, the fault hits the next occurrence of
// its site.

using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;

namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>The run of a seed with more faults. They become triggers of its plan, so it is recorded and shrunk like any plan.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Faults">The additional faults, in the order of time.</param>
internal sealed record Sweep(ulong Seed, IReadOnlyList<TriggeredFault<MachineFaultKind>> Faults) : RunCase(Seed)
{
    private const int NumbersPerFault = 5;
    private const int NestingMax = 3;

    /// <summary>The probe whose window is swept; null for a rare site.</summary>
    public ulong? Probe { get; init; }

    /// <summary>Returns null if the scenario has no sweeps with this profile.</summary>
    public static ISweepPlanner? PlannerFor(IScenario scenario, string profile) => scenario switch
    {
        ISweptScenario own => own.CreatePlanner(profile),
        IPlannedScenario planned when profile != Profiles.Performance && PathIn(planned.PlanType, NestingMax) is not null =>
            new SweepPlanner(),
        _ => null,
    };

    /// <summary>Returns the plan of a seed, changed by a <see cref="RunCase.Swept"/>; null if the scenario has no plans.</summary>
    /// <exception cref="UsageException">The text is not a sweep of this scenario.</exception>
    public static object? PlanOf(IScenario scenario, ulong seed, string profile, string sweep)
    {
        object? plan = (scenario as IPlannedScenario)?.Plan(new ScenarioRequest { Seed = seed, Profile = profile });
        if (scenario is ISweptScenario own)
        {
            return own.AddSweep(plan!, sweep);
        }

        Sweep parsed = Parse(seed, sweep) ?? throw new UsageException($"'{sweep}' is not a sweep of scenario {scenario.Name}");
        return scenario is IPlannedScenario planned ? parsed.AddTo(plan!, PathIn(planned.PlanType, NestingMax)) : null;
    }

    /// <summary>Reads the result of <see cref="ToNumbers"/>, separated by spaces. Returns null if the numbers are not valid.</summary>
    public static Sweep? Parse(ulong seed, string text)
    {
        string[] words = text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (!words.All(static word => ulong.TryParse(word, out _)))
        {
            return null;
        }

        var faults = new List<TriggeredFault<MachineFaultKind>>();
        foreach (ulong[] fault in words.Select(static word => ulong.Parse(word, CultureInfo.InvariantCulture)).Chunk(NumbersPerFault))
        {
            if (fault is not [var site, <= long.MaxValue / 4 and var from, <= byte.MaxValue and var machine, <= byte.MaxValue and var kind,
                <= int.MaxValue and var duration] || !Enum.IsDefined((MachineFaultKind)kind))
            {
                return null;
            }

            faults.Add(new(
                new TimeSpan((long)from), SweptFaults.EventOf(site), 0, (int)machine, (MachineFaultKind)kind, 0,
                new TimeSpan((long)duration)));
        }

        return new Sweep(seed, faults);
    }

    /// <summary>Encodes the faults, for command lines and state files.</summary>
    public IEnumerable<ulong> ToNumbers() => Faults.SelectMany(static fault => (ulong[])
    [
        SweptFaults.SiteOf(fault.Event)!.Value, (ulong)fault.From.Ticks, (ulong)fault.Machine, (ulong)fault.Kind,
        (ulong)fault.Duration.Ticks,
    ]);

    /// <summary>Returns the properties that lead from a record to its triggers; null if it has none.</summary>
    private static PropertyInfo[]? PathIn(Type record, int nesting)
    {
        PropertyInfo[] properties = nesting > 0 && PlanRecords.IsRecord(record) ? [.. PlanRecords.PropertiesOf(record)] : [];
        return Array.Find(properties, HasTriggers) is { } list ? [list] : properties
            .Select(property => PathIn(property.PropertyType, nesting - 1) is { } rest ? (PropertyInfo[])[property, .. rest] : null)
            .FirstOrDefault(static path => path is not null);

        static bool HasTriggers(PropertyInfo property) =>
            PlanRecords.IsList(property) && PlanLists.ItemOf(property.PropertyType) == typeof(TriggeredFault<MachineFaultKind>);
    }

    private object AddTo(object record, ReadOnlySpan<PropertyInfo> path) => path switch
    {
        [var list] => PlanRecords.With(
            record, list, PlanRecords.ListOf(list, [.. PlanLists.ItemsOf(list.GetValue(record))?.Cast<object>() ?? [], .. Faults])),
        [var part, .. var rest] when part.GetValue(record) is { } inner => PlanRecords.With(record, part, AddTo(inner, rest)),
        _ => record,
    };
}
