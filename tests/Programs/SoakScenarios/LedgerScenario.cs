using System.Net.Sockets;
using System.Text;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.SoakScenarios;

public sealed record LedgerPlan
{
    public int Amount { get; init; }
}

/// <summary>A scenario with a plan. A quarter of its runs fail if the build has a certain dependency.</summary>
public sealed class LedgerScenario : PlannedScenario<LedgerPlan>
{
    public const string FaultyDependency = "bin/Faulty.dll";
    public const string GateSocket = "gate";

    public override string Name => "ledger";

    public override string Description => "for tests: books one amount";

    public override IReadOnlyList<string> RequiredProbes => [];

    public override ScenarioOutcome Run(ScenarioRequest request, LedgerPlan plan)
    {
        PassGate(request);
        bool fails = plan.Amount >= 30 && File.Exists(FaultyDependency);
        return new(new World(request.ToWorldOptions()).Run(async (world, harness) =>
        {
            await harness.Clock.DelayAsync(TimeSpan.FromMilliseconds(plan.Amount), CancellationToken.None);
            if (fails)
            {
                world.Fail(ViolationClass.Safety, "ledger.unbalanced", "it was booked twice");
            }
        }), []);
    }

    protected override LedgerPlan Draw(PlanChoices choices, string profile) => new() { Amount = choices.Draw("amount", 40) };

    // A test that listens on this socket sees each run, and holds it until it closes the connection.
    private static void PassGate(ScenarioRequest request)
    {
        if (File.Exists(GateSocket))
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            socket.Connect(new UnixDomainSocketEndPoint(GateSocket));
            socket.Send(Encoding.UTF8.GetBytes($"{request.Profile} {request.Seed}\n"));
            socket.Receive(new byte[1]);
        }
    }
}
