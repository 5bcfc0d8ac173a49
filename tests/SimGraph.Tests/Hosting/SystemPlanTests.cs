using SimGraph.Hosting;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Which systems are refused, and what a plan keeps of a valid one.</summary>
public sealed class SystemPlanTests
{
    private static readonly HostedProgram Program = new(typeof(SystemPlanTests).Assembly.Location, "an argument")
    {
        Environment = new SortedDictionary<string, string> { ["A__B"] = "c d" },
    };

    private static readonly HostedService A = new("a", Program);
    private static readonly HostedService B = new("b", Program);
    private static readonly HostedService Load = new("load", Program);

    [Fact]
    public void Each_problem_has_one_message_and_names_its_service()
    {
        AssertRefused("a", "'a' depends on 'x', which is not a service; the services are: a, load", A with { DependsOn = [new("x")] });
        AssertRefused("a", "there are two services named 'a'", A, A);
        AssertRefused("A-2", "the services 'a' and 'A-2' both use the name 'A-2'", A with { Replicas = 2 }, B with { Name = "A-2" });
        AssertRefused("a", "cycle: a -> b -> a", A with { DependsOn = [new("b")] }, B with { DependsOn = [new("a")] });
        AssertRefused("a", "cycle: a -> a", A with { DependsOn = [new("a")] });
        AssertRefused("a", "'a' depends on the workload 'load'", A with { DependsOn = [new("load")] });
        AssertRefused("a", "which only a script starts", A with { DependsOn = [new("b")] }, B with { StartsOnDemand = true });
        AssertRefused("a", "has 0 replicas", A with { Replicas = 0 });
        AssertRefused("a", "has 2147483647 replicas", A with { Replicas = int.MaxValue });
        AssertRefused(null, "the system has 121 machines", A with { Replicas = 60 }, B with { Replicas = 60 });
        AssertRefused("a=b", "is not a valid host name", A with { Name = "a=b" });
        AssertRefused("a", "the name 'localhost' is reserved", A with { Aliases = ["localhost"] });
        AssertRefused("a", "the stop timeout of 'a' must be positive", A with { StopTimeout = TimeSpan.Zero });
        AssertRefused("a", "is neither an HTTP address", A with { Health = new("tcp://localhost") });
        AssertRefused("a", "the interval of", A with { Health = new("http://localhost") { Interval = TimeSpan.MaxValue } });
        AssertRefused("a", "is not a full path", A with { Volumes = [new("data")] });
        AssertRefused("a", "does not exist", A with { Volumes = [new("/data", "/no/such/folder")] });
        AssertRefused(null, "the workload 'x' is not a service", new HostedSystem([A], "x"));
        AssertRefused(null, "cannot be both workload and check", new HostedSystem([A], "a") { Check = "a" });
        AssertRefused(null, "the fault time must be positive", new HostedSystem([A], "a") { FaultTime = TimeSpan.FromSeconds(-1) });
    }

    [Fact]
    public void A_volume_source_that_is_too_large_to_copy_is_refused()
    {
        using var folder = new TemporaryFolder();
        using (FileStream file = File.Create(Path.Join(folder.Path, "sparse")))
        {
            file.SetLength(VolumeContent.BytesMax + 1);
        }

        AssertRefused("a", "has more than 256 MiB", A with { Volumes = [new("/data", folder.Path)] });
    }

    [Fact]
    public void A_system_survives_a_recording_and_the_way_to_its_process()
    {
        HostedService full = A with
        {
            Aliases = ["other"],
            DependsOn = [new("b", ServiceCondition.Completed)],
            Health = new("http://localhost:8080/ready") { Retries = 5 },
            Volumes = [new("/data", Program.Path) { IsReadOnly = true }],
            Upgrade = Program,
            ToleratedExitCodes = [6],
        };
        var system = new HostedSystem([full, B, Load], "load")
        {
            FaultTime = TimeSpan.FromSeconds(1.5),
            Start = new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.FromHours(2)),
            Scripts = [new(new HostedStep(StepAction.Run, "b") { Program = Program, ExitCode = null }) { Phase = ScriptPhase.Setup }],
        };
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan());
        string text = PlanText.Write(plan);
        Assert.Contains("\"A__B\":\"c d\"", text, StringComparison.Ordinal);
        Assert.Equal(text, PlanText.Write(RecordCodec.Decode<HostedPlan>(RecordCodec.Encode(plan))));
        Assert.Equal(text, PlanText.Write(RecordCodec.Decode<HostedPlan>(RecordCodec.Encode(PlanText.Read(text, typeof(HostedPlan))))));
    }

    private static void AssertRefused(string? service, string message, params HostedService[] services) =>
        AssertRefused(service, message, new HostedSystem([.. services, Load], "load"));

    private static void AssertRefused(string? service, string message, HostedSystem system)
    {
        InvalidSystemException refusal = Assert.Throws<InvalidSystemException>(() => SystemPlan.Of(system, new HostedPlan()));
        Assert.Contains(message, refusal.Message, StringComparison.Ordinal);
        Assert.Equal(service, refusal.Service);
    }
}
