using System.Text.Json.Nodes;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A hosted process sees neither other machines, nor an earlier process of its own machine, nor the simulator.</summary>
public sealed class IsolationTests(PatchingFixture fixture) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-isolation-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Each_process_has_its_own_state_settings_and_files()
    {
        string a = Install("a"), b = Install("b"), start = Directory.CreateDirectory(Path.Join(_folder, "start")).FullName;
        File.WriteAllText(Path.Join(start, "start.txt"), "start-file");

        // The process "second" reuses the assemblies of "first", and overlaps with "other".
        HostedService[] services =
        [
            new("a", Isolated(a, "second", "2", "UTC")), new("b", Isolated(b, "other", "3", "Asia/Tokyo") with { WorkingFolder = start }),
            new("c", new(BuiltPrograms.Hosted, "signal")),
        ];
        var first = new HostedStep(StepAction.Run, "a") { Program = Isolated(a, "first", "1", "Europe/Paris") };
        var system = new HostedSystem([.. services.Select(static service => service with { MayLeak = true })], "c")
        {
            Scripts = [new(first) { Phase = ScriptPhase.Setup }],
            FaultTime = TimeSpan.FromSeconds(1),
        };
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout });
        var lines = new List<string>();
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split("| ", 2)[^1]) };
        Assert.Null(scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance }).Result.Violation);

        Assert.Equal(Expect("first", "1 a-property Europe/Paris a-settings a-page - /app"), LinesOf("first"));
        Assert.Equal(Expect("second", "2 a-property UTC a-settings a-page - /app"), LinesOf("second"));
        Assert.Equal(Expect("other", "3 b-property Asia/Tokyo - - start-file /app"), LinesOf("other"));
        Assert.Equal(3, LinesOf("hash").Distinct().Count());

        IEnumerable<string> LinesOf(string name) => lines.Where(line => line.StartsWith($"{name} ", StringComparison.Ordinal));

        static HostedProgram Isolated(string path, string name, string given, string zone) =>
            new(path, "isolation", name) { Environment = new Dictionary<string, string> { ["GIVEN"] = given, ["TZ"] = zone } };
    }

    [Fact]
    public void An_unhandled_exception_raises_its_event_before_the_process_ends()
    {
        var lines = new List<string>();
        var plan = new HostedPlan { Machines = [$"m={BuiltPrograms.QuotedHosted} unhandled-event"], RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split("| ", 2)[^1]) };
        var request = new ScenarioRequest { Seed = 1, Profile = Profiles.Performance };
        Assert.Equal("unhandled.FormatException", scenario.Run(request).Result.Violation?.Name);
        Assert.Equal(["throwing", "received on purpose"], lines.Take(2));
    }

    [Theory]
    [InlineData(false, "app /home/app 0 0 UTC 1.5 2000 /app/bin/ /app old+ in out True Surroundings.cs")]
    [InlineData(true, "app /home/app 0 0 Asia/Tokyo 1.5 2000 /app/ /app old+ - - True Surroundings.cs")]
    public void A_run_is_the_same_in_another_clone(bool isContainer, string expected)
    {
        File.WriteAllText(Path.Join(_folder, "outside"), "out");
        Assert.Equal(HashIn("first"), HashIn("the second clöne"));

        ulong HashIn(string name)
        {
            string clone = Path.Join(_folder, name), log = Path.Join(clone, "bin/log");
            var program = new HostedProgram(Install($"{name}/bin"), "surroundings", clone) { WorkingFolder = clone };
            File.WriteAllText(Path.Join(clone, "inside"), "in");
            File.WriteAllText(log, "old");
            var service = new HostedService("m", program) { WorkingFolder = isContainer ? "/app" : null };
            (ulong hash, List<string> lines) = Run(new HostedSystem([service], "m") { TimeZone = isContainer ? "Asia/Tokyo" : null });
            Assert.Equal([expected, $"built in {clone}/bin"], lines);
            Assert.Equal("old", File.ReadAllText(log));
            return hash;
        }
    }

    [Fact]
    public async Task A_program_changes_copies_of_real_files_as_it_would_change_the_files()
    {
        string[] names = "a b c d e f g h one/inner/file two/inner/file three/inner/file".Split(' ');
        foreach (string name in names)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Join(_folder, name))!);
            await File.WriteAllTextAsync(Path.Join(_folder, name), name, TestContext.Current.CancellationToken);
        }

        var program = new HostedProgram(BuiltPrograms.Hosted, "change-files") { WorkingFolder = _folder };
        List<string> hosted = Run(new HostedSystem([new("m", program)], "m")).Lines;
        Assert.Equal(names, names.Select(name => File.ReadAllText(Path.Join(_folder, name))));
        Assert.Equal(names.Length, Directory.GetFiles(_folder, "*", SearchOption.AllDirectories).Length);

        var real = new ChildCommand(ChildCommand.Dotnet, [program.Path, .. program.Arguments], _folder, RealTime.NoTimeout);
        Assert.Equal((await ChildProcess.RunAsync(real, TestContext.Current.CancellationToken)).Out, hosted);
    }

    private (ulong Hash, List<string> Lines) Run(HostedSystem system)
    {
        var lines = new List<string>();
        HostedPlan plan = SystemPlan.Of(system, new HostedPlan { RunTimeout = RealTime.NoTimeout });
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split("| ", 2)[^1]) };
        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance }).Result;
        Assert.Null(result.Violation);
        return (result.Hash, lines);
    }

    private static string[] Expect(string name, string settings) =>
    [
        $"{name} starts with variable= data= switches= currency=¤ assemblies=SimGraph.HostedPrograms contexts=Default",
        $"{name} is given {settings}",
        $"{name} ends with variable={name} data={name} switches={name} currency={name} "
            + $"assemblies=SimGraph.HostedPrograms,{name},System.Web.HttpUtility contexts=Default,{name}",
        $"{name} receives resolving event-{name}",
        $"{name} receives resolve event-{name}",
        $"{name} receives event-{name}",
        $"{name} unloads",
    ];

    /// <summary>Copies the program, with its own runtime property and content. Returns the path of the copy.</summary>
    private string Install(string name)
    {
        string folder = Path.Join(_folder, name), program = Path.Join(folder, Path.GetFileName(BuiltPrograms.Hosted));
        Directory.CreateDirectory(Path.Join(folder, "wwwroot"));
        foreach (string file in Directory.GetFiles(Path.GetDirectoryName(BuiltPrograms.Hosted)!))
        {
            File.Copy(file, Path.Join(folder, Path.GetFileName(file)));
        }

        string settings = Path.ChangeExtension(program, ".runtimeconfig.json");
        JsonNode configuration = JsonNode.Parse(File.ReadAllText(settings))!;
        configuration["runtimeOptions"]!["configProperties"]!["Given"] = $"{name}-property";
        File.WriteAllText(settings, configuration.ToJsonString());
        File.WriteAllText(Path.Join(folder, "appsettings.json"), $"{name}-settings");
        File.WriteAllText(Path.Join(folder, "wwwroot", "index.html"), $"{name}-page");
        return program;
    }
}
