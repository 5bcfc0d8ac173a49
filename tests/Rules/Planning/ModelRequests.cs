using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Tests.Rules.Judging;

namespace SimGraph.Tests.Rules.Planning;

/// <summary>
/// Executes two small requests on a model of a database. <c>Ra</c> reads the table a, and <c>Wa</c> writes all that the request has read
/// to it. <c>Sa</c> reads it too, and skips the next step if the other request has written it. A request that ends with <c>C</c> has a
/// transaction, whose writes appear at that commit. With <paramref name="roles"/>, they stand for the actors of that trial.
/// </summary>
internal sealed class ModelRequests(string request, string partner, RequestTrial? roles = null)
{
    private readonly SortedDictionary<char, string> _tables = [];
    private readonly List<ObservedCall> _calls = [];
    private readonly Actor[] _actors =
        [new(roles?.Owner ?? CallOwners.Request, request.Split(' ')), new(roles?.SecondOwner ?? CallOwners.Other, partner.Split(' '))];

    /// <summary>The final tables, and what each request has read.</summary>
    public string Result => $"{string.Join(' ', _tables)} {_actors[0].Seen} {_actors[1].Seen}";

    public RequestOutcome Outcome => new(200) { Calls = _calls, Effects = [new("change", "change")] };

    /// <summary>Lets the actors take turns after these numbers of calls, and then finish in the same order.</summary>
    public ModelRequests Run(bool partnerBegins, int firstCalls, int secondCalls) =>
        Run(partnerBegins, actor => CallsOf(actor).Count() == firstCalls, actor => CallsOf(actor).Count() == secondCalls);

    public ModelRequests Run(RequestTrial trial) =>
        Run(trial.IsOfPartner, actor => IsAt(actor, new(trial.Call, trial.Occurrence)), actor => IsAt(actor, trial.SecondSwitch));

    private static string SqlOf(string step) =>
        step[0] switch { 'C' => "COMMIT", 'W' => $"UPDATE {step[1]}", _ => $"SELECT FROM {step[1]}" };

    private IEnumerable<ObservedCall> CallsOf(Actor actor) => _calls.Where(call => call.Owner == actor.Owner);

    private bool IsAt(Actor actor, CallPosition? at) =>
        SqlOf(actor.Steps.Peek()) == at?.Call && CallsOf(actor).Count(call => call.Name == at.Call) == at.Occurrence;

    private ModelRequests Run(bool partnerBegins, Predicate<Actor> holdsFirst, Predicate<Actor> holdsSecond)
    {
        (Actor first, Actor second) = partnerBegins ? (_actors[1], _actors[0]) : (_actors[0], _actors[1]);
        Continue(first, holdsFirst);
        Continue(second, holdsSecond);
        Continue(first, static _ => false);
        Continue(second, static _ => false);
        return this;
    }

    private void Continue(Actor actor, Predicate<Actor> holds)
    {
        while (actor.Steps.Count > 0 && !holds(actor))
        {
            string step = actor.Steps.Dequeue();
            _calls.Add(JudgedRequest.Call(SqlOf(step), owner: actor.Owner) with
            {
                Step = actor.IsHeld ? actor.HeldAt : _calls.Count + 1,
                IsOfReplica = actor == _actors[1] && roles is { UsesReplica: true },
                IsInTransaction = actor.HasTransaction && CallsOf(actor).Any(),
                Faults = [MachineFaultKind.Hold],
                Fault = actor.IsHeld ? MachineFaultKind.Hold : null,
                ReleaseStep = actor.IsHeld ? _calls.Count : null,
            });
            actor.IsHeld = false;
            Execute(actor, step);
        }

        (actor.IsHeld, actor.HeldAt) = (true, _calls.Count);
    }

    private void Execute(Actor actor, string step)
    {
        if (step[0] == 'W')
        {
            actor.Writes.Add((step[1], $"{actor.Owner}.{actor.Steps.Count}({actor.Seen})"));
        }
        else if (step[0] != 'C')
        {
            string value = _tables.GetValueOrDefault(step[1], $"{actor.Owner}");
            actor.Seen += $"{value},";
            bool isOfOther = value[0] - '0' != actor.Owner;
            if (step[0] == 'S' && isOfOther && actor.Steps.TryPeek(out string? next) && next != "C")
            {
                actor.Steps.Dequeue();
            }
        }

        if (step == "C" || !actor.HasTransaction)
        {
            actor.Writes.ForEach(write => _tables[write.Table] = write.Value);
            actor.Writes.Clear();
        }
    }

    private sealed class Actor(int owner, string[] steps)
    {
        public int Owner => owner;

        public Queue<string> Steps { get; } = new(steps);

        public bool HasTransaction { get; } = steps[^1] == "C";

        public List<(char Table, string Value)> Writes { get; } = [];

        public string Seen { get; set; } = string.Empty;

        public bool IsHeld { get; set; }

        public int HeldAt { get; set; }
    }
}
