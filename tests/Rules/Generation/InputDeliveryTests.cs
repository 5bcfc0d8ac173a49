using System.Text;
using System.Text.Json;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Generation;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Routes;
using SimGraph.Tests.Rules.HttpFiles;
using Xunit;

namespace SimGraph.Tests.Rules.Generation;

/// <summary>Searches one route, whose form has a count and a note.</summary>
public sealed class InputDeliveryTests
{
    [Fact]
    public void An_input_that_stays_at_its_default_is_named() =>
        Assert.Equal(["Sale.Count"], MissingIn(Search(static _ => new() { Unset = { ["Count"] = "0" } })));

    [Fact]
    public void A_default_that_equals_the_sent_value_has_arrived() =>
        Assert.Empty(MissingIn(Search(static _ => new() { Unset = { ["Count"] = "2" } })));

    [Theory]
    [InlineData("right", 0)]
    [InlineData("wrong", 1)]
    public void A_request_of_the_user_closes_the_gap_only_if_it_delivers_the_input(string body, int gaps) => Assert.Equal(
        gaps,
        Search(static text => text == "right" ? new() : new() { Unset = { ["Count"] = "0" } }, $"POST /sell\n\n{body}")
            .MissingInputs.Count);

    [Fact]
    public void Only_the_refused_one_of_the_optional_inputs_is_dropped_and_named()
    {
        GeneratedRequests result = Search(static text => text.Contains("Note", StringComparison.Ordinal) ? null : new());

        Assert.Equal(["Sale.Note"], MissingIn(result));
        Assert.EndsWith("\nSale.Count=2\n", result.Files[0].Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_key_that_the_handler_looks_up_is_sent_or_else_named(bool isAccepted)
    {
        RouteInput key = new() { Name = "size", Place = InputPlace.Form, Kind = InputKind.Text, IsDiscovered = true };
        InputReceipt? withKey = isAccepted ? new() : null;

        GeneratedRequests result = Search(text => text.Contains("size", StringComparison.Ordinal) ? withKey : new() { Missed = [key] });

        Assert.Equal(isAccepted, result.Files[0].Text.Contains("&size=2", StringComparison.Ordinal));
        Assert.Equal(isAccepted ? [] : ["size"], MissingIn(result));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_list_of_entities_is_sent_in_a_variant_or_else_named(bool isAccepted)
    {
        RouteInput item = new() { Name = "Amount", Member = "Lines.[0]", Kind = InputKind.Integer };
        RouteInput lines = new() { Name = "Lines", Kind = InputKind.List, IsUnusual = true, Children = [item] };
        RouteInput order = new() { Name = "order", Kind = InputKind.Object, Children = [lines] };

        GeneratedRequests result = Search(text => isAccepted || !text.Any(char.IsDigit) ? new() : null, inputs: [order]);

        Assert.Equal(isAccepted ? [] : ["Amount"], MissingIn(result));
    }

    private static string[] MissingIn(GeneratedRequests result) => [.. result.MissingInputs.Select(static input => input.Name)];

    /// <param name="receive">Gets the body, and returns null to refuse it.</param>
    /// <param name="file">The content of the user's file, if any.</param>
    /// <param name="inputs">Replace the form.</param>
    private static GeneratedRequests Search(Func<string, InputReceipt?> receive, string? file = null, List<RouteInput>? inputs = null)
    {
        var application = new ScriptedApplication(request => Handle(request) with { Route = Route.Parse("POST /sell") });
        application.Files["own.http"] = Encoding.UTF8.GetBytes($"{file}");
        inputs ??= [Field("Count", InputKind.Integer), Field("Note", InputKind.Text)];
        RouteShape shape = new("POST", "/sell", "/sell") { Inputs = inputs };
        RouteSearch search = FirstPassTests.WithoutTrials([shape], new SequenceRunner(application, environment: null));
        search.Run(file is null ? [] : ["own.http"]);
        return search.Result();

        static RouteInput Field(string name, InputKind kind) =>
            new() { Name = name, Member = name, Field = $"Sale.{name}", Place = InputPlace.Form, Kind = kind, IsOptional = true };

        Exchange Handle(HttpMessage request) => receive(request.Text) is { } receipt
            ? ScriptedApplication.Answer(request, 200, string.Empty, $"{InputReceipt.Header}:{JsonSerializer.Serialize(receipt)}")
                with { Rows = [new("sales", "1")] }
            : ScriptedApplication.Answer(request, 400, string.Empty);
    }
}
