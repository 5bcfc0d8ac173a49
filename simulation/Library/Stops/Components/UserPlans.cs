using System.Globalization;
using FsCheck;
using FsCheck.Fluent;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>Generates the plans that a user's options allow, and puts a plan into words.</summary>
internal static class UserPlans
{
    private const int CallersMax = 3;
    private const int EventsMax = 24;

    // Shorter than the time limits of ordinary stops.
    private static readonly TimeSpan HungTime = TimeSpan.FromSeconds(1);

    // A start is usually short. In milliseconds.
    private static readonly double[] ScalesOfStart = [0, 0, 0, 2, 20, 500];

    // Round times, so that the stop also meets the work that a component does every five minutes or every hour.
    private static readonly TimeSpan[] IdleTimes = Array.ConvertAll<long, TimeSpan>([1, 5, 10, 15, 30, 60, 24 * 60], TimeSpan.FromMinutes);

    public static Arbitrary<StopPlan> Of<T>(UserSubject<T> subject)
        where T : notnull
    {
        TimeSpan longest = subject.Options.RunTime;
        double[] scales = [0, 2, 20, 500, longest.TotalMilliseconds / 4, longest.TotalMilliseconds];
        double[] leads = [0, 1, 30, 700, 3000, longest.TotalMilliseconds / 2];

        // Most time is spent waiting. A stop that follows some events meets the short states between them.
        Gen<StopPlan> plans =
            from seed in Gen.Choose(1, 1_000_000)
            from interrupts in Gen.Elements(false, subject.Options.StopsDuringStart)
            from scale in Gen.Elements(interrupts ? ScalesOfStart : scales)
            from fraction in Gen.Choose(0, 1000)
            from events in Gen.OneOf(Gen.Constant(0), Gen.Choose(1, interrupts ? EventsMax / 4 : EventsMax))
            from fault in Gen.Frequency(
                (6, Gen.Constant(StopFault.None)),
                (2, Gen.Constant(StopFault.SilentClient)),
                (12, Gen.Elements<StopFault>(subject.Faults)),
                (3, Gen.Elements<StopFault>(subject.FaultsOfStart)))
            let isFaultFirst = subject.FaultsOfStart.Contains(fault)
            from lead in Gen.Elements(fault == StopFault.None || isFaultFirst ? [0] : leads)
            from callsOfStart in Gen.Elements(1, 1, 2, 6)
            from callers in Gen.Choose(0, subject.HasCalls ? CallersMax : 0)
            from rests in Gen.Elements(false, false, false, true)
            from stops in Gen.Choose(1, subject.Options.ConcurrentStops ? CallersMax : 1)
            from spread in Gen.Elements(0, 0, 1, 400)
            from idle in Gen.Frequency((3, Gen.Constant(TimeSpan.Zero)), (1, Gen.Elements(IdleTimes)))
            let moment = TimeSpan.FromMicroseconds((long)Math.Min((scale * fraction) + (lead * 1000), longest.TotalMicroseconds))
            select new StopPlan(
                seed, Variant: 0, moment, fault, TimeSpan.FromMilliseconds(lead), HungTime, stops, TimeSpan.FromMilliseconds(spread))
            {
                EventsBeforeFault = events,
                Callers = callers,
                HasRestingUsers = rests,
                MayInterruptStart = interrupts,
                IdleTime = interrupts || isFaultFirst ? TimeSpan.Zero : idle,
                CallsOfStart = callsOfStart,
            };
        return Arb.From(plans, static plan => StopPlan.Simpler(plan)
            .Concat(IdleTimes.Where(idle => idle < plan.IdleTime).Select(idle => plan with { IdleTime = idle })));
    }

    /// <summary>
    /// The first candidates for shrinking: the stop, or else the fault, after each of the first events, with one caller. A failure that
    /// needs a short state is lost if the moment is merely halved.
    /// </summary>
    public static IEnumerable<StopPlan> Earliest(StopPlan plan) =>
        from start in new[] { plan with { Fault = StopFault.None, FaultLead = TimeSpan.Zero, IdleTime = TimeSpan.Zero }, plan }.Distinct()
        where start != plan || plan.Moment > plan.FaultLead || plan.Callers > 1
        from events in Enumerable.Range(0, EventsMax + 1)
        select start with
        {
            Moment = start.FaultLead,
            EventsBeforeFault = events,
            Callers = Math.Min(plan.Callers, 1),
            HasRestingUsers = false,
        };

    /// <summary>Returns a sentence for each step of the plan.</summary>
    public static IEnumerable<string> Describe<T>(UserSubject<T> subject, StopPlan plan)
        where T : notnull
    {
        bool isFaultFirst = subject.FaultsOfStart.Contains(plan.Fault);
        if (isFaultFirst)
        {
            yield return $"Inject a fault: {plan.DescribeFault()}.";
        }

        yield return plan.MayInterruptStart ? $"Start {subject.Name}, and do not wait for the start." : $"Start {subject.Name}.";
        if (plan.IdleTime > TimeSpan.Zero)
        {
            string first = plan.Callers > 0 ? $"Call it once from {Callers(subject, plan)}, and leave" : "Leave";
            yield return $"{first} it alone for {Time(plan.IdleTime)}, but for at most {StopLab.IdleEventsMax} events.";
        }

        if (plan.Callers > 0)
        {
            string until = plan.HasRestingUsers ? $"for {Time(plan.Moment / 2)}" : "again and again";
            yield return $"Call it from {Callers(subject, plan)}, {until}.";
        }

        TimeSpan lead = plan.FaultLead < plan.Moment ? plan.FaultLead : plan.Moment;
        if (plan.Moment > lead || plan.EventsBeforeFault > 0)
        {
            string events = $"{Count(plan.EventsBeforeFault, "event")} of timers, the network or the disk";
            yield return plan.EventsBeforeFault == 0 ? $"Wait {Time(plan.Moment - lead)}."
                : plan.Moment == lead ? $"Wait for {events}." : $"Wait {Time(plan.Moment - lead)}, and then for {events}.";
        }

        if (plan.Fault != StopFault.None && !isFaultFirst)
        {
            yield return $"Inject a fault: {plan.DescribeFault()}.";
        }

        if (lead > TimeSpan.Zero)
        {
            yield return $"Wait {Time(lead)}.";
        }

        yield return plan.Stops == 1 ? "Stop it."
            : $"Stop it {plan.Stops} times, {(plan.StopSpread > TimeSpan.Zero ? $"{Time(plan.StopSpread)} apart" : "all at once")}.";
    }

    public static string Count(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {noun}{(count == 1 ? "" : "s")}");

    public static string Time(TimeSpan time) => time switch
    {
        { TotalSeconds: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalMilliseconds:0.###} ms"),
        { TotalMinutes: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s"),
        { TotalHours: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{time.TotalMinutes:0.###} min"),
        _ => string.Create(CultureInfo.InvariantCulture, $"{time.TotalHours:0.###} h"),
    };

    private static string Callers<T>(UserSubject<T> subject, StopPlan plan)
        where T : notnull
    {
        string?[] callers =
        [
            subject.Options.Call is null ? null : $"{Count(plan.Callers, "task")} in its process",
            subject.Options.Client is null ? null : Count(plan.Callers, "client"),
        ];
        return string.Join(" and ", callers.OfType<string>());
    }
}
