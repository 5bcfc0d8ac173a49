using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Suites.Driver.Results;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Plays commands whose test has three requests, of which they try the second.</summary>
[LinuxOnly("hosting is built on its runtime, paths and programs")]
public sealed class ResultCacheTests : IDisposable
{
    private const string Reused = "reused";

    private readonly ModuleDefinition _module =
        ModuleDefinition.ReadModule(typeof(Microsoft.Extensions.Logging.ILogger).Assembly.Location);

    private readonly TemporaryFolder _folder = new();
    private readonly Dictionary<string, string> _variables = [];
    private readonly string[] _statements = ["INSERT", "UPDATE", "SELECT"];
    private readonly string[] _files = ["Npgsql.dll", "schema.sql", "MvcTestingAppManifest.json"];
    private string _runtime = "10.0.1";

    private MethodDefinition Executed =>
        _module.GetType("Microsoft.Extensions.Logging.EventId").Methods.Single(static one => one.Name == "ToString");

    public void Dispose()
    {
        _module.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Each_change_costs_one_run_and_is_named()
    {
        (Action Change, string Reason)[] changes =
        [
            (() => { }, "the cache has no earlier results"),
            (() => _variables["TOKEN"] = "first", "the variable TOKEN is new"),
            (() => _variables["TOKEN"] = "second", "the variable TOKEN has changed"),
            (() => Write("Npgsql.dll", "8"), "the library Npgsql.dll is new"),
            (() => Write("Npgsql.dll", "9"), "the library Npgsql.dll has changed"),
            (_variables.Clear, "the variable TOKEN is gone"),
            (() => Write("schema.sql", "CREATE"), "(schema.sql|a file) has changed"),
            (() => Executed.Body.Instructions[0].OpCode = OpCodes.Nop, "the code of [A-Za-z.]+EventId.ToString has changed"),
            (() => Executed.IsFinal = true, "the declaration of [A-Za-z.]+EventId has changed"),
            (() => _runtime = "10.0.2", "the .NET runtime has changed"),
            (() => _statements[1] = "DELETE", "the requests now make other calls"),
            (() => _statements[0] = "MERGE", "the requests now make other calls"),
        ];
        foreach ((Action change, string reason) in changes)
        {
            change();
            Assert.Matches($"{reason}$", RunCommand());
            Assert.Equal(Reused, RunCommand());
        }
    }

    [Fact]
    public void A_build_number_or_a_change_of_a_later_request_loses_nothing()
    {
        Write(_files[2], """{ "Shop, Version=1.0.0.0, Culture=neutral, PublicKeyToken=null": "/shop" }""");
        RunCommand();

        Write(_files[2], """{ "Shop, Version=1.0.57.0, Culture=neutral, PublicKeyToken=null": "/shop" }""");
        _statements[2] = "DELETE";
        Assert.Equal(Reused, RunCommand());

        Write(_files[2], """{ "Shop, Version=1.0.57.0, Culture=neutral, PublicKeyToken=null": "/other" }""");
        Assert.NotEqual(Reused, RunCommand());
    }

    private static RunResult WorldOf(TestRunResult tests) =>
        new World(new WorldOptions { Seed = 1 }).Run(static (_, _) => Task.CompletedTask) with { Workload = tests };

    private string PathOf(string file) => Path.Join(_folder.Path, file);

    private void Write(string file, string text) => File.WriteAllText(PathOf(file), text);

    private string? RunCommand()
    {
        var cache = new ResultCache(PathOf("results"), new(() => new(PathOf("Shop.dll"), [_module], new HashSet<string>(), _variables)));
        var test = new TestMethod("Orders", "Pays");
        ObservedRequest[] requests =
        [
            .. _statements.Select((sql, number) =>
                new ObservedRequest(number, Route.Parse($"POST /{number}")) { Test = test.Name, Calls = [new(sql, sql)] }),
        ];
        Run(new ObserveJob(), new() { Report = new ObserveReport { Requests = requests } });
        var used = new RunInputs([MethodNumber.Of(Executed)], Array.ConvertAll(_files, PathOf));
        TestRunResult trial = Run(new ScreenJob(new() { Target = 1, Route = requests[1].Route }), new() { Inputs = used });
        return trial.IsReused ? Reused : trial.RerunReason?.Text;

        TestRunResult Run(SearchJob job, TestRunResult result)
        {
            var request = new HostedRequest(0, new TestPlan { Test = new([test], TestRun.QuietSeed) { Job = job } });
            return (TestRunResult)cache.Run(request, _runtime, static _ => new(null, null), (_, _) => (WorldOf(result), true)).Workload!;
        }
    }
}
