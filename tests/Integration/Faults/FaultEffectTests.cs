using SimGraph.FaultWitness;
using SimGraph.Hosting.Faults;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Faults;

/// <summary>What programs observe of each fault, in each way that can ask for it.</summary>
public sealed class FaultEffectTests(FaultWays ways) : IClassFixture<FaultWays>
{
    // Seconds from the start of the client. A witness repeats each call within the margin.
    private const double Begin = 3;
    private const double End = 6;
    private const double Margin = 1.2;
    private const double Last = Witness.Seconds - 0.1;

    public static TheoryData<MachineFaultKind, FaultWay> All => Combine(Enum.GetValues<MachineFaultKind>(), Enum.GetValues<FaultWay>());

    public static TheoryData<MachineFaultKind, FaultWay> Overlapping => Combine(
        [Crash, Pause, CutOff, Partition, Clog, DiskFull, DiskStall, FailingDevice, DnsFailure],
        [FaultWay.LibraryScript, FaultWay.AddedMachines, FaultWay.SystemFault]);

    [Theory]
    [MemberData(nameof(All))]
    public void Every_fault_has_its_effect_in_every_way_or_is_refused(MachineFaultKind kind, FaultWay way)
    {
        // These faults need a call or bytes in flight, so a delay precedes them.
        HostedFault[] faults = kind switch
        {
            FailedDiskCall or SlowDiskCall => [FaultOf(DiskStall, Begin - 0.8, Begin + 0.5), FaultOf(kind)],
            LoseInFlight => [FaultOf(Clog, Begin - 1, Begin + 0.5), FaultOf(kind)],

            // Only an order can be refused, but these could strike any turn.
            RequestLost or AnswerLost or Hold => [FaultOf(kind) with { Machine = "b", Event = "request", Containing = "POST /orders" }],
            _ => [FaultOf(kind)],
        };
        if (IsRefused(kind, way))
        {
            string expected = IsLibrary(way) ? $"cannot inject the fault {kind}" : $"the fault {FaultKinds.NameOf(kind)} is not supported";
            Assert.Contains(expected, Assert.ThrowsAny<Exception>(() => ways.Run(way, faults)).Message, StringComparison.Ordinal);
            return;
        }

        ILookup<string, double> seen = ways.Run(way, faults);
        string effect = EffectOf(kind, way);
        Check(seen, effect);
        string[] healthy = ["a:alive", "b:alive", "m:alive"];
        Assert.Equal(healthy, Between(1, faults[0].From.TotalSeconds - 0.1));
        Assert.Equal(healthy, Between(Last - 1, Last).Where(symptom => effect != $"stays {symptom}"));

        IEnumerable<string> Between(double from, double to) =>
            seen.Where(times => times.Any(at => at > from && at < to)).Select(static times => times.Key).Order(StringComparer.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Overlapping))]
    public void A_short_fault_does_not_end_a_long_one(MachineFaultKind kind, FaultWay way) =>
        Check(ways.Run(way, FaultOf(kind), FaultOf(kind, Begin + 0.2, Begin + 0.4)), EffectOf(kind, way));

    [Theory]
    [InlineData(FaultWay.AddedMachines)]
    [InlineData(FaultWay.SystemFault)]
    public void A_hosted_fault_has_one_meaning(FaultWay way)
    {
        HostedFault recurring = FaultOf(Crash, 0, 0.5) with { PauseMax = TimeSpan.FromSeconds(0.5) };
        Assert.InRange(ways.Run(way, recurring)["a:start"].Count(), Witness.Seconds, 4 * Witness.Seconds);
        Check(ways.Run(way, recurring with { Kind = null }), "some a:stop, some m:refused, some m:unreachable");
        Check(ways.Run(way, FaultOf(OneWayCut) with { Amount = 0 }), "some b:silence, never a:silence");
        Check(ways.Run(way, FaultOf(OneWayCut) with { Amount = 1 }), "some a:silence, never b:silence");
        Check(ways.Run(way, FaultOf(DnsFailure) with { Machine = "b" }), "never a:dns-error");
    }

    private static bool IsLibrary(FaultWay way) => way is FaultWay.LibraryScript or FaultWay.LibraryTrigger;

    /// <summary>The check of a commit tries every fault in the library, and in the cheapest hosted way.</summary>
    private static TheoryData<MachineFaultKind, FaultWay> Combine(MachineFaultKind[] kinds, FaultWay[] ways) => new(
        from kind in kinds
        from way in ways
        let isNightly = !IsLibrary(way) && way != FaultWay.AddedMachines
        select NightlyAttribute.MarkIf(isNightly, "hosting", new TheoryDataRow<MachineFaultKind, FaultWay>(kind, way)));

    private static bool IsRefused(MachineFaultKind kind, FaultWay way) => kind switch
    {
        Clone => true,
        Starve or Rollback or DeleteFiles or Bufferbloat => !IsLibrary(way),
        StartTwice or StatError or DeadAddress or OutputStall => IsLibrary(way),
        Upgrade => IsLibrary(way) || way == FaultWay.AddedMachines,
        FailedDiskCall or SlowDiskCall or StopOnHungDisk or StopWhileStarting => way == FaultWay.ScriptStep,
        _ => FaultKinds.IsOfCall(kind) && IsLibrary(way),
    };

    private static string EffectOf(MachineFaultKind kind, FaultWay way) => kind switch
    {
        Crash => "lasting m:refused, once a:start, never a:stop, never a:empty, never b:start",
        PowerLoss => "lasting m:unreachable, once a:start, never a:stop, never a:empty, never b:start",
        PowerLossOfAll => "lasting m:unreachable, missing b:alive, once a:start, once b:start",
        Stop => "lasting m:refused, once a:stop, once a:start",
        StopOnHungDisk => "once a:slow-stop, once a:start",
        StopWhileStarting => "lasting m:refused, once a:stop, twice a:start",
        Wipe => "missing a:alive, once a:start, once a:empty",
        Rollback => "once a:start, never a:stop, never a:empty, never m:unreachable",
        DeleteFiles => "never a:start",
        Bufferbloat => "never b:unreachable, never b:reset",
        StartTwice => "once a-copy1:locked, once a:start",
        Upgrade => "once a:stop, once a:upgraded",
        Pause => "lasting m:timeout, missing a:alive, never a:start, never a:late-timer",
        Suspend => "lasting m:timeout, missing a:alive, never a:start, once a:late-timer",
        Starve or OutputStall => "missing a:alive, never m:timeout, never a:start",
        CutOff => "lasting m:unreachable, lasting b:unreachable, never a:start",
        Partition or Split or CutFromPeers => "lasting b:unreachable, some a:silence, some b:silence, never m:unreachable",
        OneWayCut => "lasting b:unreachable, some b:silence, never a:silence, never m:unreachable",
        Clog => "lasting b:unreachable, never m:unreachable, never b:reset",
        Slow => "lasting b:timeout, never m:timeout",
        ResetConnections or LoseInFlight => "once a:reset, once b:reset, never a:start",
        DnsFailure => "lasting a:dns-error",
        DnsStall => "lasting a:dns-timeout",
        DeadAddress => "lasting a:two-addresses",

        // The library documents that a clock stays wrong.
        ClockJump => IsLibrary(way) ? "stays m:wrong-time" : "lasting m:wrong-time",
        ClockDrift => IsLibrary(way) ? "stays m:drift" : "lasting m:drift",
        DiskFull => "lasting a:full",
        DiskStall or SlowDiskCall => "lasting a:disk-hangs",
        FailedDiskCall => "once a:stat-error",
        StatError => "lasting a:stat-error",
        ReadError => "lasting a:read-error",
        WriteError => "once a:write-error",
        FailedFlush => "once a:flush-error",
        FailingDevice => "lasting a:flush-error, never a:start",
        StorageOutage => "lasting a:flush-error, once a:start, once b:start",
        RequestLost => "once b:order-reset, once a:order-missing, never b:reset",
        AnswerLost => "once b:order-reset, never a:order-missing, never b:reset",
        TransientError => "once b:order-refused, once a:order-missing, never b:order-reset",
        Hold => "once b:order-late, once a:order-overtaken, never b:silence",

        // It waits for a broker, which only ApplicationTests has.
        Redelivery => "never a:order-overtaken, never b:order-refused, never b:order-reset",
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "describe the effect of this fault"),
    };

    private static HostedFault FaultOf(MachineFaultKind kind, double from = Begin, double to = End) =>
        new(kind, "a", TimeSpan.FromSeconds(to - from))
        {
            From = TimeSpan.FromSeconds(from),
            Other = FaultKinds.HasOtherSide(kind) ? "b" : null,
            Amount = kind switch
            {
                OneWayCut => -1,
                Clog => 999,
                Slow or StopOnHungDisk => 2_001,
                StopWhileStarting => 19_999,
                ClockJump => 60_000,
                ClockDrift => 400_000,
                _ => 1,
            },
        };

    private static void Check(ILookup<string, double> seen, string effect)
    {
        foreach (string[] claim in effect.Split(", ").Select(static text => text.Split(' ')))
        {
            double[] times = [.. seen[claim[1]].Where(static at => at is > Begin - 0.1 and < Last)];
            bool holds = claim[0] switch
            {
                "never" => times is [],
                "once" => times is [_],
                "twice" => times is [_, _],
                "some" => times is not [],
                "lasting" => times is [< Begin + Margin, .., > End - Margin and < End + Margin],
                "stays" => times is [< Begin + Margin, .., > Last - Margin],
                "missing" => Array.Find(times, static at => at > Begin + (Margin / 2)) is > End - 0.1 and < End + Margin,
                _ => false,
            };
            Assert.True(holds, $"Expected: {claim[0]} {claim[1]}. Seen: "
                + string.Join(", ", seen.Select(static one => $"{one.Key} {one.Count()}x {one.Min():0.0} to {one.Max():0.0}")));
        }
    }
}
