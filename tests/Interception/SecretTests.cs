using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>All secrets here are made up.</summary>
public sealed class SecretTests
{
    private const string Variable = "SECRET_TESTS_API_KEY", OfVariable = "made7up1x9Qz";

    public SecretTests() => Environment.SetEnvironmentVariable(Variable, OfVariable);

    [Fact]
    public void The_value_of_a_variable_is_hidden() => AssertHidden(OfVariable, static _ => Environment.GetEnvironmentVariable(Variable)!);

    [Fact]
    public void A_setting_in_a_file_that_the_run_opens_is_hidden()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory();
        string file = Path.Join(folder.FullName, "payments.json");
        File.WriteAllText(file, """{ "Payments": { "ApiKey": "other4up2k8Lw" } }""");

        AssertHidden("other4up2k8Lw", _ => File.ReadAllText(file).Split('"')[^2]);
        folder.Delete(recursive: true);
    }

    [Fact]
    public void A_setting_of_a_host_is_hidden() => AssertHidden("third5up3m7Rt", static platform =>
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.AddSimulation(platform);
        builder.Configuration.AddInMemoryCollection([new("Payments:ApiKey", "third5up3m7Rt")]);
        return builder.Build().Configuration["Payments:ApiKey"]!;
    });

    [Fact]
    public void A_setting_is_hidden_before_its_host_is_built() => AssertHidden("fifth8up6p3Wc", static platform =>
    {
        WebApplicationBuilder builder = WebApplication.CreateBuilder();
        builder.AddSimulation(platform);
        platform.Logging.CreateLogger("shop").Log(LogLevel.Error, default, "starts", null, static (text, _) => text);
        builder.Configuration.AddInMemoryCollection([new("Payments:ApiKey", "fifth8up6p3Wc")]);
        return builder.Configuration["Payments:ApiKey"]!;
    });

    [Fact]
    public void A_logged_value_is_hidden_by_its_name_in_the_template()
    {
        List<string?> texts = [];
        new World(new WorldOptions { TraceListener = one => texts.Add(one.Text) }).Run(static (_, own) =>
        {
            LoggerMessage.Define<string, string>(LogLevel.Error, default, "{Key} fails with {Password}")(
                own.Logging.CreateLogger("shop"), "account", "letmein", null);
            return Task.CompletedTask;
        });

        Assert.Contains(texts, static text => $"{text}".EndsWith("account fails with ***", StringComparison.Ordinal));
    }

    [Fact]
    public void The_argument_of_a_test_is_hidden_by_the_name_of_its_parameter()
    {
        LocalSecrets.AddArgument("password", "sixth9up4n2Vb");
        LocalSecrets.AddArgument("key", "order9id4n2Vb");

        Assert.Equal("*** order9id4n2Vb", LocalSecrets.Hide("sixth9up4n2Vb order9id4n2Vb"));
    }

    [Fact]
    public void The_names_of_requests_probes_and_promises_hide_them()
    {
        List<string> texts = [];
        RunResult result = new World(new WorldOptions { TraceListener = one => texts.Add($"{one.Task}") }).Run(static async (world, own) =>
        {
            WebApplicationBuilder builder = WebApplication.CreateBuilder();
            builder.AddSimulation(own);
            await using WebApplication app = builder.Build();
            app.MapGet("/{key}", (string key) =>
            {
                own.Probes.Reachable($"used.{key}");
                own.Logging.CreateLogger("shop").Log(LogLevel.Error, default, "serves", null, static (text, _) => text);
                world.CountPromise($"{key} works");
            });
            await app.StartAsync();
            using var http = new HttpClient();
            await http.GetAsync($"http://localhost/{OfVariable}");
            await app.StopAsync();
        });

        Assert.Contains("GET /***", texts);
        Assert.Contains("used.***", result.Probes.Keys);
        Assert.All([.. texts, .. result.Probes.Keys, .. result.Counters.Keys], static text => Assert.DoesNotContain(OfVariable, text));
    }

    [Fact]
    public void Token()
    {
        var failure = Assert.Throws<SimulationFailedException>(static () => SimulationTest.Run(
            static (_, _) => throw new IOException(), options: new() { Seeds = 1, RepeatsInNewProcess = false }));

        Assert.Contains("SIMGRAPH_SEED", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_inconclusive_test_hides_them_too()
    {
        var failure = Assert.Throws<SimulationFailedException>(static () => StopTest.Run(static _ => new CancellationTokenSource(), new()
        {
            Call = static (_, _) => throw new InvalidOperationException($"{OfVariable} cannot open Host=db;Password=hunter"),
            Plans = 20,
        }));

        Assert.Contains("*** cannot open Host=db;Password=***", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_plan_is_shown_and_recorded_without_its_secrets_and_a_replay_gets_them_again()
    {
        var failure = Assert.Throws<SimulationFailedException>(static () =>
            SimulationTest.Run(new Login(), options: new() { Seeds = 1, RepeatsInNewProcess = false }));
        string path = Regex.Match(failure.Message, "SIMGRAPH_REPLAY=\"?(.*?\\.simgraph)").Groups[1].Value;
        var recording = RunArtifact.Load(path);

        Assert.Contains("/hooks/***", failure.Message, StringComparison.Ordinal);
        Assert.Contains("order-12345", failure.Message, StringComparison.Ordinal);
        Assert.All(
            [failure.Message, File.ReadAllText(path), File.ReadAllText(Path.ChangeExtension(path, "html"))],
            static text => Assert.DoesNotMatch($"{OfVariable}|{Login.Password}", text));
        Assert.Equal("login.refused", Replay.Run(new Login(), recording, new() { Seed = 1 }).Outcome.Result.Violation?.Name);
        Assert.Throws<ArtifactException>(() => Replay.Run(new Login(variable: "UNSET"), recording, new() { Seed = 1 }));
    }

    private static void AssertHidden(string secret, Func<IPlatform, string> read, [CallerMemberName] string test = "")
    {
        var failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(
            (_, harness) =>
            {
                string value = read(harness);
                harness.Logging.CreateLogger("shop").Log(LogLevel.Error, default, $"calls /hooks/{value}", null, static (text, _) => text);
                throw new InvalidOperationException($"{value} is refused");
            },
            options: new() { Seeds = 1, RepeatsInNewProcess = false },
            test: test));

        string[] files = Directory.GetFiles(Path.Join(AppContext.BaseDirectory, "simgraph-events"), $"{test}*");
        Assert.Contains("*** is refused", failure.Message, StringComparison.Ordinal);
        Assert.Contains("calls /hooks/***", failure.Message, StringComparison.Ordinal);
        Assert.NotEmpty(files);
        string[] texts = [failure.ToString(), $"{failure.Violation}", .. files.Select(File.ReadAllText)];
        Assert.All(texts, text => Assert.DoesNotContain(secret, text));
    }

    private sealed record LoginPlan(int Tries, string Password, string Key, IReadOnlyList<string> Urls);

    private sealed class Login(string variable = Variable) : WorldScenario<LoginPlan>
    {
        public const string Password = "fourth6up4n5Vb";

        public override string Name => "login";

        public override string Description => "has secrets in its plan";

        public override IReadOnlyList<string> RequiredProbes => [];

        protected override LoginPlan Draw(PlanChoices choices, string profile) =>
            new(9, Password, "order-12345", [$"/hooks/{Environment.GetEnvironmentVariable(variable)}"]);

        protected override Task PlayAsync(World world, IPlatform harness, LoginPlan plan)
        {
            if (plan is { Password: Password, Urls: [$"/hooks/{OfVariable}"] })
            {
                world.Fail(ViolationClass.Safety, "login.refused", "the login is refused");
            }

            return Task.CompletedTask;
        }
    }
}
