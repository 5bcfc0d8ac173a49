// Each component is stopped with a peer that works, is silent or is absent. Pending calls get one virtual millisecond to unwind before the
// check.

using System.Text.Json;
using FsCheck;
using FsCheck.Fluent;
using SimGraph.Hosting;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Shipped;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.StoppedComponents;
using SimGraph.Tests.Hosting;
using SimGraph.Tests.Http.Access;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>
/// No thread, timer, socket or file outlives the stop of a component that uses the real ones. SIMGRAPH_STOPS_SEED sets the seed and
/// SIMGRAPH_STOPS_FACTOR multiplies the number of stops.
/// </summary>
public sealed class HostedStopProperties(PatchingFixture fixture)
{
    private const int StopsEach = 30;

    // The program is in the folder of the tests, because that is where `simgraph-tools mutants` plants its defects.
    private static readonly string Program = typeof(HostedStopPlan).Assembly.Location;

    private static readonly string[] Components =
        ["NetMqSockets", "TlsNetwork", "TlsConnection", "ProcessTelemetry", "HttpHost", "ServerHost", "ReadReplicaHost"];

    // So few random plans could miss the states in which a component has the most work.
    private static readonly HostedStopPlan[] BusyPlans =
    [
        new(Seed: 1, TimeSpan.FromSeconds(1.5), PeerBehavior.Working, HasOptions: true, Stops: 2),
        new(Seed: 1, TimeSpan.FromSeconds(1.5), PeerBehavior.Silent, HasOptions: false, Stops: 2),
    ];

    private readonly string _secrets = WriteSecrets();
    private bool _sawTraffic;

    /// <summary>The trait lets a planted defect name the one component that must fail.</summary>
    public static TheoryData<string> Names => new(
        from name in Components
        let row = new TheoryDataRow<string>(name) { Traits = { ["case"] = [name] } }
        select NightlyAttribute.MarkIf(name != "ServerHost", "commands", row));

    private static Gen<HostedStopPlan> Plans =>
        from seed in Gen.Choose(1, 1_000_000)
        from scale in Gen.Elements(5, 30, 300, 1500)
        from milliseconds in Gen.Choose(0, scale)
        from peer in Gen.Elements(Enum.GetValues<PeerBehavior>())
        from hasOptions in Gen.Elements(false, true)
        from stops in Gen.Choose(1, 3)
        select new HostedStopPlan(seed, TimeSpan.FromMilliseconds(milliseconds), peer, hasOptions, stops);

    [Theory]
    [MemberData(nameof(Names))]
    public void A_stop_at_any_moment_ends_in_time_leaks_nothing_and_completes_every_call(string component)
    {
        foreach (HostedStopPlan plan in BusyPlans)
        {
            Violation? violation = Stop(component, plan).Violation;
            Assert.True(violation is null, $"{violation?.Message}\nThe plan: {plan}");
        }

        Assert.True(_sawTraffic, "the component and its peer exchanged no data");

        ulong seed = TestSeed.Take("SIMGRAPH_STOPS_SEED");
        var check = new PropertyCheck<HostedStopPlan>(Arb.From(Plans, Simpler), plan => Stop(component, plan));
        if (check.FindFailure(seed, StopsEach * NightlySettings.Read("SIMGRAPH_STOPS_FACTOR", 1)) is { } failure)
        {
            Assert.Fail($"{failure.Violation.Message}\nThe plan, shrunk by FsCheck: {failure.Plan}");
        }
    }

    private static IEnumerable<HostedStopPlan> Simpler(HostedStopPlan plan)
    {
        HostedStopPlan[] candidates =
        [
            plan with { Peer = PeerBehavior.Absent },
            plan with { HasOptions = false },
            plan with { Stops = 1 },
            plan with { Moment = TimeSpan.FromMilliseconds((long)plan.Moment.TotalMilliseconds / 2) },
        ];
        return candidates.Where(candidate => candidate != plan);
    }

    // A hosted program sees its own folder. The keys stay there, so that a seed repeats its run.
    private static string WriteSecrets()
    {
        string folder = Path.Join(Path.GetDirectoryName(Program), "secrets");
        if (Directory.Exists(folder))
        {
            return folder;
        }

        string draft = Directory.CreateDirectory($"{folder}.{Path.GetRandomFileName()}").FullName;
        TestCertificates.Write(draft, ["self", "peer"]);
        CurveKeyFile.Generate(Path.Join(draft, "self"));
        CurveKeyFile.Generate(Path.Join(draft, "peer"));
        File.WriteAllText(Path.Join(draft, "tokens"), TokenLine.Of("peer", "operate", "test-token"));
        Directory.Move(draft, folder);
        return folder;
    }

    private RunResult Stop(string component, HostedStopPlan stop)
    {
        HostedService Service(string name) =>
            new(name, new HostedProgram(Program, name, component, JsonSerializer.Serialize(stop), _secrets));

        var system = new HostedSystem([Service("peer") with { MayLeak = true }, Service("self")], Workload: "self")
        {
            // Kestrel limits its wait for aborted connections with a delay that it never cancels. No code runs when that ends.
            AllowedLeaks = ["TransportConnectionManager.AbortAllConnectionsAsync"],
            Environment = new Dictionary<string, string>
            {
                ["OPENSSL_CONF"] = Path.Join(_secrets, "openssl.cnf"),
                ["SSL_CERT_FILE"] = Path.Join(_secrets, "ca.pem"),
                ["SSL_CERT_DIR"] = Path.Join(_secrets, "none"),
            },
        };
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout, ChecksLeaks = true });
        var request = new ScenarioRequest { Seed = (ulong)stop.Seed, Abort = TestContext.Current.CancellationToken };
        return fixture.WarmScenarioOf(plan, OnOutput).Run(request, plan).Result;
    }

    private void OnOutput(string line) => _sawTraffic |= line.EndsWith("traffic", StringComparison.Ordinal);
}
