// Turns a failure into a test that can be read, debugged and kept: the plan as code, the seed, and the choice sites that do not matter. The
// test needs a project that references xunit and the scenario's assembly.

using System.Globalization;
using System.Security;
using System.Text;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Writes the C# source of an xunit test that reproduces a failing case, and passes once the violation is fixed.</summary>
public static class RegressionTest
{
    /// <summary>Returns the source of the test.</summary>
    /// <param name="scenario">The scenario of the case. Its class must be public and have a parameterless constructor.</param>
    /// <param name="failing">The failing case.</param>
    /// <param name="violation">The violation that the case produces.</param>
    /// <param name="name">The name of the test class; a C# identifier.</param>
    public static string Write(IPlannedScenario scenario, FailingCase failing, Violation violation, string name)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(violation);
        ArgumentException.ThrowIfNullOrEmpty(name);
        const int Body = 8;
        var types = new TypeNames(typeof(FixedSites), typeof(ScenarioRequest), typeof(Violation));
        string plan = new PlanCode(types) { Secrets = LocalSecrets.OfProcess }.Write(failing.Plan, Body);
        string scenarioName = types.NameOf(scenario.GetType());
        var text = new StringBuilder();
        IEnumerable<string> ordered = types.Namespaces.Append("Xunit").Order(StringComparer.Ordinal);
        foreach (string used in ordered.OrderBy(static used => used.Split('.')[0] != "System"))
        {
            text.Append(CultureInfo.InvariantCulture, $"using {used};\n");
        }

        text.Append(CultureInfo.InvariantCulture, $$"""

            namespace SimGraph.Regressions;

            /// <summary>{{SecurityElement.Escape($"{violation.Name}: {FirstLine(SafeText.Of(violation.Message))}")}}</summary>
            public sealed class {{name}}
            {
                [Fact]
                public void Nothing_is_violated()
                {
                    var plan = {{plan}};
                    Violation? violation = new {{scenarioName}}().Run(new ScenarioRequest { Seed = {{failing.Seed}}UL{{Choices(failing)}} }, plan).Result.Violation;
                    Assert.True(violation is null, violation?.Message);
                }
            }

            """);
        return text.ToString();
    }

    /// <summary>Returns a plan as the C# expression that creates it, omitting default values.</summary>
    public static string PlanOf(FailingCase failing)
    {
        ArgumentNullException.ThrowIfNull(failing);
        return new PlanCode(new TypeNames()) { Secrets = LocalSecrets.OfProcess }.Write(failing.Plan, indent: 0);
    }

    private static string Choices(FailingCase failing)
    {
        if (failing.Fixed.Count == 0)
        {
            return string.Empty;
        }

        IEnumerable<string> sites = failing.Fixed.Select(site => $"                (\"{site.Key}\", {nameof(FixedAnswer)}.{site.Value})");
        return string.Create(CultureInfo.InvariantCulture, $", Choices = {nameof(FixedSites)}.{nameof(FixedSites.Of)}(\n                "
            + $"{failing.Seed}UL,\n{string.Join(",\n", sites)})");
    }

    private static string FirstLine(string message)
    {
        int end = message.AsSpan().IndexOfAny('\r', '\n');
        return end < 0 ? message : message[..end];
    }
}
