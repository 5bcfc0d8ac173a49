using System.Globalization;
using SimGraph.FaultWitness;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Hosting;
using Xunit;

namespace SimGraph.Tests.Faults;

/// <summary>The ways in which a user can ask for a fault.</summary>
public enum FaultWay
{
    LibraryScript,
    LibraryTrigger,
    AddedMachines,
    SystemFault,
    ScriptStep,
    Tests,
}

/// <summary>Runs three <see cref="Witness"/> machines under faults. All hosted runs share warm processes.</summary>
public sealed class FaultWays(PatchingFixture fixture) : IDisposable
{
    private static readonly string Program = BuiltPrograms.Of("tests/Programs/FaultWitness", "SimGraph.FaultWitness");

    private static readonly HostedSystem Witnesses = new(
        [
            new("a", new(Program, "a")) { IsUnreliable = true, Upgrade = new(Program, "a", "upgraded") },
            new("b", new(Program, "b")) { IsUnreliable = true },
            new("m", new(Program, "m")),
        ],
        "m");

    private readonly WarmPool _warm = WarmPool.Unchecked();
    private readonly WarmPool _warmForTests = WarmPool.Unchecked();

    private HostedScenario Scenario => field ??= new(SystemPlan.Of(Witnesses, new HostedPlan())) { Runtime = fixture.Runtime };

    private TestRunScenario ScenarioOfTests => field ??= new(TestPlan.Of(Witnesses)) { Runtime = fixture.Runtime };

    private IReadOnlyList<TestMethod> Tests => field ??= TestResults.Of(Execute(TestPlan.Of(Witnesses), static _ => { }))!.Found;

    /// <summary>Returns the times of each symptom, such as <c>b:timeout</c>, in seconds from the start of the client.</summary>
    /// <param name="way">The way to which the faults are translated.</param>
    /// <param name="faults">Faults of the machine <c>a</c>. In the library, an odd amount also selects the peer <c>b</c>.</param>
    public ILookup<string, double> Run(FaultWay way, params HostedFault[] faults)
    {
        List<(string Symptom, double At)> seen = [];
        RunResult result = way is FaultWay.LibraryScript or FaultWay.LibraryTrigger
            ? RunScenario(way, faults, seen) : Execute(PlanOf(way, faults), Read);
        Assert.True(result.Violation is null, result.Violation?.Message);
        double start = seen.First(static one => one.Symptom == "m:start").At;
        return seen.ToLookup(static one => one.Symptom, one => one.At - start);

        void Read(string line)
        {
            string[] words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            seen.Add(($"{words[1]}:{words[3]}", double.Parse(words[0], CultureInfo.InvariantCulture)));
        }
    }

    public void Dispose()
    {
        _warm.Dispose();
        _warmForTests.Dispose();
    }

    private static RunResult RunScenario(FaultWay way, HostedFault[] faults, List<(string, double)> seen) =>
        new World(new WorldOptions { Seed = 1 }).Run(async (world, harness) =>
        {
            Machine[] machines = [.. Witnesses.Services.Select(service => world.AddMachine(service.Name, new MachineOptions()))];
            var peers = new Peers(machines[..2], seen);
            Array.ForEach(machines, peers.Boot);
            MachineFault[] script = [.. faults.Select(static one =>
                new MachineFault(one.From, one.Kind!.Value, Machine: 0, one.Amount, one.Duration) { Task = "ticker" })];
            TriggeredFault<MachineFaultKind>[] triggers = [.. script.Select(static one =>
                new TriggeredFault<MachineFaultKind>(one.At, "send", Skip: 0, Machine: 1, one.Kind, one.Other, one.Duration)
                {
                    Task = one.Task,
                })];
            await using var scope = new TaskScope(harness.Tasks, "faults");
            bool isScript = way == FaultWay.LibraryScript;
            new MachineFaults(world, harness, isScript ? script : [], TaskScope.DefaultStopLimit, peers, scope)
            {
                Triggers = isScript ? [] : triggers,
            }.Start();
            await machines[^1].Process!.Exited;
        });

    private static HostedScript ScriptOf(HostedFault fault) => new(
        fault.Kind == MachineFaultKind.Upgrade ? new HostedStep(StepAction.Upgrade, fault.Machine) { Delay = fault.From }
        : new HostedStep(StepAction.Fault, FaultKinds.AffectsAll(fault.Kind!.Value) || fault.Event is not null ? [] : [fault.Machine])
        {
            Fault = fault.Kind,
            Delay = fault.From,
            After = fault.Event is null ? null : new(fault.Event, fault.Machine) { Containing = fault.Containing },
            Duration = fault.Duration,
            Amount = fault.Amount,
            Others = fault.Other is null ? [] : [fault.Other],
        });

    private HostedPlan PlanOf(FaultWay way, HostedFault[] faults)
    {
        var given = new HostedCase { Faults = faults };
        return way switch
        {
            FaultWay.AddedMachines => given.ApplyTo(new HostedPlan { Machines = MachineList.Of(Witnesses), Unreliable = ["a", "b"] }),
            FaultWay.SystemFault => given.ApplyTo(SystemPlan.Of(Witnesses, new HostedPlan())),
            FaultWay.ScriptStep => SystemPlan.Of(Witnesses with { Scripts = [.. faults.Select(ScriptOf)] }, new HostedPlan()),
            _ => given.ApplyTo((HostedPlan)TestPlan.CaseOf(TestPlan.Of(Witnesses), new TestRun(Tests, TestRun.QuietSeed)).Plan),
        };
    }

    private RunResult Execute(HostedPlan plan, Action<string> print)
    {
        HostedScenario scenario = plan is TestPlan ? ScenarioOfTests : Scenario;
        WarmPool warm = plan is TestPlan ? _warmForTests : _warm;
        return scenario.Run(new() { Seed = 1 }, plan with { RunTimeout = RealTime.NoTimeout }, warm, print).Result;
    }

    private sealed record Peers(IReadOnlyList<Machine> Machines, List<(string, double)> Seen) : IFaultyMachines
    {
        public bool MayLoseDisk(Machine machine) => true;

        public void Boot(Machine machine) => machine.Boot((platform, stop) =>
            new Witness(platform, symptom => Seen.Add(($"{machine.Name}:{symptom}", machine.World.Now.TotalSeconds))).RunAsync(stop));
    }
}
