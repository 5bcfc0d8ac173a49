using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Simulation.Testing;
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
    public void An_inconclusive_test_hides_them_too()
    {
        var failure = Assert.Throws<SimulationFailedException>(static () => StopTest.Run(static _ => new CancellationTokenSource(), new()
        {
            Call = static (_, _) => throw new InvalidOperationException($"{OfVariable} cannot open Host=db;Password=hunter"),
            Plans = 20,
        }));

        Assert.Contains("*** cannot open Host=db;Password=***", failure.Message, StringComparison.Ordinal);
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
}
