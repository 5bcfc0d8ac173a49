using System.Text;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class ResultSecretsTests
{
    private const string Secret = "made7up1x";

    private readonly ResultSecrets _secrets = new(new SecretValues([Secret]));

    [Fact]
    public void A_secret_is_hidden_at_any_depth()
    {
        Assert.Equal(TextOf(Quoting("***")), TextOf(_secrets.Hide(Quoting(Secret))));

        static TestRunResult Quoting(string text) => new()
        {
            Differences = [text],
            Substitution = new("Shop.dll", [text]) { Refused = [new(text, 1)] },
            Report = new ObserveReport
            {
                Gaps = [new(default, $"GET /{text}/updates", text)],
                Requests = [new(0, Route.None) { Notes = [text] }],
            },
            Http = new()
            {
                Replaced = [text],
                Generated = new() { MissingInputs = [(Route.None, text)], Files = [new("a", Route.None, $"# {text}") { Cause = text }] },
            },
        };
    }

    [Fact]
    public void What_later_runs_need_is_kept()
    {
        var route = Route.Parse($"POST /{Secret}");
        var result = new TestRunResult
        {
            Test = Secret,
            Found = [new("Logins", Secret)],
            Inputs = new([1], [Secret]),
            Report = new ObserveReport { Requests = [new(0, route) { Test = Secret, Message = new("POST", Secret, [Secret], Secret) }] },
            Http = new() { Answers = [(route, 200)], Generated = new() { Current = Secret, Files = [new(Secret, route, $"{route}")] } },
        };

        Assert.Equal(TextOf(result), TextOf(_secrets.Hide(result)));
    }

    private static string TextOf(TestRunResult result) => Encoding.Latin1.GetString(RecordCodec.ToBytes(result));
}
