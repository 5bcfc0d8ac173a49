using System.Text.Json;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Rules.Trials;

public sealed class TrialListTests
{
    private static readonly ObservedCall Update = new("UPDATE", "UPDATE")
    {
        Owner = CallOwners.Request,
        Faults = [MachineFaultKind.AnswerLost, MachineFaultKind.Hold],
    };

    [Fact]
    public void Each_call_gets_only_its_possible_faults_and_overlaps_with_each_partner()
    {
        ObservedCall poll = Update with { Name = "SELECT", Owner = CallOwners.Background };
        var usual = new RequestOutcome(200) { Calls = [poll, Update, poll], Effects = [new("POST /charges", "")] };

        Assert.Equal(
            [
                "Overlap UPDATE", "Overlap UPDATE with 2", "AnswerLost UPDATE", "Cancellation UPDATE", "Delay UPDATE",
                "AnswerLost SELECT in background",
            ],
            TrialList.WithOneHost(new(usual) { Pairs = [new(2)] }).Select(Describe));
    }

    [Fact]
    public void Two_routes_share_the_trial_of_a_background_statement_only_if_the_same_code_sends_it()
    {
        Assert.Equal(SharedTrialOf("MailJob.Run"), SharedTrialOf("MailJob.Run"));
        Assert.NotEqual(SharedTrialOf("MailJob.Run"), SharedTrialOf("InvoiceJob.Run"));

        static RequestTrial SharedTrialOf(string job)
        {
            ObservedCall call = Update with { Owner = CallOwners.Background, Stack = [new(job, null, 0), new("Worker.Loop", null, 0)] };
            return Assert.Single(TrialList.WithOneHost(new(new(200) { Calls = [call] })), static trial => trial.IsShared);
        }
    }

    [Fact]
    public void A_request_without_an_effect_is_not_overlapped() => Assert.Equal(
        ["AnswerLost UPDATE", "Cancellation UPDATE", "Delay UPDATE"],
        TrialList.WithOneHost(new(new(200) { Calls = [Update] })).Select(Describe));

    [Fact]
    public void Only_the_first_rounds_of_a_loop_are_tried() => Assert.Equal(
        [0, 1, 2],
        TrialList.OfDirectCall(new(200) { Calls = [.. Enumerable.Repeat(Update, 50)] }).Select(static trial => trial.Occurrence));

    [Fact]
    public void Replicas_are_tried_before_the_host_is_replaced()
    {
        ObservedCall insert = Write("INSERT INTO jobs", CallOwners.Request);
        ObservedCall claim = Write("UPDATE jobs SET a", CallOwners.Background), finish = Write("UPDATE jobs SET b", CallOwners.Background);
        var usual = new RequestOutcome(202) { Calls = [insert, claim, finish], Rows = [new("jobs", "1")] };

        Assert.Equal(
            [
                "Overlap INSERT INTO jobs on a replica",
                "Delay UPDATE jobs SET a in background on a replica", "Delay UPDATE jobs SET b in background on a replica",
                "Restart", "Crash", "Restart INSERT INTO jobs",
                "Restart UPDATE jobs SET a in background", "Restart UPDATE jobs SET b in background",
                "BacklogRestart UPDATE jobs SET a in background", "Crash UPDATE jobs SET b in background",
            ],
            TrialList.WithNewHosts(new(usual)).Select(Describe));

        static ObservedCall Write(string name, int owner) =>
            new(name, name) { Owner = owner, Writes = true, Faults = [MachineFaultKind.Hold] };
    }

    [Fact]
    public void Each_kind_is_tried_for_a_request_that_does_everything_and_is_in_the_guide()
    {
        MachineFaultKind[] faults = [.. CallFault.All.Select(static fault => fault.Kind)];
        ObservedCall write = new("UPDATE jobs", "UPDATE jobs") { Owner = CallOwners.Request, Writes = true, Faults = faults };
        ObservedCall post = write with { Name = "POST /runs", Protocol = HttpConversation.Traits };
        ObservedCall work = write with { Owner = CallOwners.Background };
        var usual = new RequestOutcome(200)
        {
            Calls = [write, post, work, work], Rows = [new("jobs", "1")], Effects = [post], HasUnawaitedWork = true,
        };
        var selection = new TrialSelection(usual) { Plan = new() { Route = Route.Parse("PUT /jobs") } };
        var partner = new RequestOutcome(200) { Calls = [write with { Owner = CallOwners.Other }, post with { Owner = CallOwners.Other }] };
        var pair = new ActorPair(0) { FurtherRequest = FurtherRequest.RequestReads, KeptLoad = write, PartnerFirst = (partner, usual) };
        IEnumerable<RequestTrial> trials =
            [.. TrialList.WithOneHost(selection with { Pairs = [pair] }), .. TrialList.WithNewHosts(selection)];
        TrialKind[] tried = [.. trials.Select(static trial => trial.Kind).Distinct()];
        string guide = File.ReadAllText(RepositoryFiles.Find("docs", "guide", "integration-tests.md"));

        // Screening or the campaign start these by themselves, and a plain hold is injected only on request.
        Assert.Equal(
            ["Once", "Sequence", "PartnerFirst", "Hold", "BacklogDelay", "Simultaneous"],
            TrialKinds.All.Except(tried).Select(static kind => kind.Name));
        Assert.All(trials.Select(TrialText.TitleOf), title => Assert.True(
            guide.Contains($"\n| {title} |", StringComparison.Ordinal), $"Add '{title}' to the table of faults in the guide."));
    }

    [Fact]
    public void A_reader_and_a_writer_get_their_sequence_their_orders_and_the_faults_after_the_commit()
    {
        MachineFaultKind[] faults = [MachineFaultKind.Hold, MachineFaultKind.AnswerLost, MachineFaultKind.RequestLost];
        CallProtocol sql = CallProtocol.Sqlite, cache = new("Redis", ServerRole.Cache);
        RequestOutcome read =
            Of(CallOwners.Request, ("GET price", cache), ("SELECT * FROM prices", sql), ("GET version", cache), ("SET price", cache));
        RequestOutcome write = Of(CallOwners.Other, ("UPDATE prices", sql), ("DEL price", cache));
        var pair =
            new ActorPair(0) { FurtherRequest = FurtherRequest.RequestReads, KeptLoad = read.Calls[1], PartnerFirst = (write, read) };

        RequestTrial[] trials = [.. TrialList.WithOneHost(new(read) { Pairs = [pair] }).Where(pair.AreActorsOf)];

        Assert.Equal(
            [
                "Undisturbed with 0", "Overlap DEL price of 0", "Overlap SELECT * FROM prices with 0", "Overlap GET version with 0",
                "Overlap SET price with 0", "Overlap SET price with 0 on a replica",
                "RequestLost DEL price of 0", "AnswerLost UPDATE prices of 0",
            ],
            trials.Select(Describe));
        Assert.Equal(trials, JsonSerializer.Deserialize<RequestTrial[]>(JsonSerializer.Serialize(trials)));

        RequestOutcome Of(int owner, params (string Text, CallProtocol Protocol)[] calls) => new(200)
        {
            Calls =
            [
                .. calls.Select((call, step) => new ObservedCall(call.Text, call.Text)
                {
                    Owner = owner, Protocol = call.Protocol, Step = step, Faults = faults, Writes = owner == CallOwners.Other,
                }),
            ],
        };
    }

    [Fact]
    public void Each_kind_is_listed_and_survives_a_recording()
    {
        Registrations.AssertComplete(TrialKinds.All, nameof(TrialKinds));

        Assert.All(TrialKinds.All, static kind =>
        {
            var trial = new RequestTrial(kind)
            {
                Call = "SELECT", Occurrence = 2, Partner = 1, Part = CallPart.Answer, IsOfPartner = true, UsesReplica = true,
                SecondSwitch = new("UPDATE", 1), Hold = LongHold.Lease, State = new(StateKind.Boundary) { Count = 4 },
            };
            Assert.Same(kind, JsonSerializer.Deserialize<RequestTrial>(JsonSerializer.Serialize(trial))!.Kind);
            Assert.Equal(trial, JsonSerializer.Deserialize<RequestTrial>(JsonSerializer.Serialize(trial)));
        });
    }

    [Theory]
    [InlineData("""{"Kind":"Overlap","HasReplica":true}""", "Overlap on a replica")]
    [InlineData("""{"Kind":"Delay","Partner":0,"ChecksCache":true}""", "Overlap with 0")]
    [InlineData("""{"Kind":"Sequence","Partner":0,"ChecksCache":true}""", "Undisturbed with 0")]
    [InlineData("""{"Kind":"Restart","IsBackground":true,"HasBacklog":true}""", "BacklogRestart in background")]
    [InlineData("""{"Kind":"AnswerLost","Partner":0,"ChecksCache":true}""", "AnswerLost of 0")]
    [InlineData("""{"Kind":"AnswerLost","Call":"COMMIT"}""", "AnswerLost COMMIT")]
    public void A_recording_names_some_kinds_by_flags(string json, string kind) =>
        Assert.Equal(kind, Describe(JsonSerializer.Deserialize<RequestTrial>(json)!));

    private static string Describe(RequestTrial trial)
    {
        string? partner = trial.Partner is { } index ? $" {(trial.IsOfPartner ? "of" : "with")} {index}" : null;
        string? background = trial.IsBackground ? " in background" : null, replica = trial.UsesReplica ? " on a replica" : null;
        return $"{trial.Kind.Name} {trial.Call}".TrimEnd() + partner + background + replica;
    }
}
