using System.Text.RegularExpressions;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;
using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Generation;

// Two copies of a request may be safe although two different requests are not: only one copy can delete the cart, but two visitors both
// lower the stock. So a file ends with a second request of its route. Both are prepared before either is sent, so that a trial can overlap
// them. The second one may be refused after the first, as when the last two administrators resign.
//
// Each candidate costs an attempt. So a request that only changes the row which it names gets none, unless it is a POST with a login.
/// <summary>Finds the request that competes with a successful one: that of a second user, or one for another row.</summary>
/// <param name="runner">Has the exchanges of the attempts.</param>
/// <param name="choices">Suggests other keys.</param>
/// <param name="send">Sends a step after its sequence. Returns null if an earlier step is refused.</param>
internal sealed partial class SecondRequests(SequenceRunner runner, InputChoices choices, Func<RequestStep, Attempt?> send)
{
    private const int RowsMax = 5, KeysMax = 3;

    // A literal key, or the index in a reference such as $.items[0].id.
    [GeneratedRegex(@"(?<=^""?)\d{1,9}(?=""?$)|(?<=\[)\d{1,9}(?=\][^\[]*$)")]
    private static partial Regex Position();

    /// <summary>Returns the second request, whose sequence has the first; that one itself if nothing competes with it.</summary>
    public RequestStep After(Attempt first)
    {
        RequestStep own = first.Step;
        RowChange[] changed = [.. first.Exchange.Rows.Where(row => Modifies(first, row.Table))];
        bool checksOthers = changed.Any(row => first.Exchange.Calls.Any(call => ReadsOthersThan(row, call)));
        bool mayMeet = !own.Route!.IsEntrance && changed is not [] && (checksOthers || first.Exchange.Rows.Count > 1);
        bool sharesSource = own is { HasLogin: true, Route.Shape.Method: "POST" } && own.Sequence().Any(static one => one.Sources().Any());

        // The runner remembers its results, so a candidate that several of these try is sent once.
        RouteInput[] keys = [.. own.GivenInputs().Where(IsKey).OrderBy(static key => key.Place == InputPlace.Path).Reverse().Take(KeysMax)];
        IEnumerable<RequestStep> rows = keys.Take(checksOthers ? 1 : 0).SelectMany(key => ForOtherRows(own, key));
        IEnumerable<RequestStep> users = OfSecondUser(first).Select(rival => Both(own, rival, []));
        IEnumerable<RequestStep> neighbors =
            from key in keys from value in Following(own[key]).Take(1) select Both(own, WithKey(own, key, value, number: 0), []);
        IEnumerable<RequestStep> meeting = !mayMeet ? [] : UntilRefusal(own, rows)
            .Concat(users.Concat(neighbors).Where(ChangesSameRow))
            .Concat(users.Reverse().Where(both => HasOwnPreparation(both) && IsExcluded(both)))
            .Concat(rows.Select(rival => Both(own, rival, [])).Where(Succeeds));
        return meeting.Concat(sharesSource ? users.Where(Succeeds) : []).FirstOrDefault(own);
    }

    private static bool IsKey(RouteInput input) => input.Place == InputPlace.Path || InputNames.IsKey(input);

    private static bool Modifies(Attempt attempt, string table) => attempt.Exchange.Calls.Any(call => TableNames.IsModified(table, call));

    private static bool ReadsOthersThan(RowChange row, ObservedCall call) =>
        row.IsReadBy(call) && (call.Writes ? call.HasImplicitCommit : call.Answer?.Contains(" rows:", StringComparison.Ordinal) == true
            || !row.KeyName.Split('/', ',').All(column => TableNames.IsCompared(column.Trim(), call)));

    private static RequestStep Both(RequestStep own, RequestStep rival, IEnumerable<RequestStep> before) =>
        rival with { Earlier = [.. own.Sequence()[..^1], .. before, .. rival.Sequence()[..^1], own] };

    private static bool HasOwnPreparation(RequestStep both) =>
        both.Sequence()[..^1].Any(static step => step is { IsOfSecondUser: true, Route.IsEntrance: false });

    // No name says which rows belong to a user, as a cart does, and which are shared, as a product is. So several choices are tried.
    private static IEnumerable<RequestStep> OfSecondUser(Attempt first)
    {
        RequestStep own = first.Step;
        string[] created = [.. own.Sources().Where(static one => one.Route!.Writes).Select(one => own.Resolve(one).FullName)];
        IEnumerable<string[]> owned =
        [
            .. own.HasLogin || own.Preconditions is not [] ? (string[][])[[]] : [], .. created is [] ? [] : (string[][])[created],
            .. created.Take(created.Length > 1 ? KeysMax : 0).Select(static one => new[] { one }),
        ];
        return owned.Select(names => Mirror(own, names, isLogin: false));

        // The second user repeats the logins, the preconditions and the steps that it owns. All other references stay shared.
        RequestStep Mirror(RequestStep step, string[] names, bool isLogin)
        {
            // A step that sets a cookie may also name a shared row, as the first item of a cart does.
            RequestStep other = step.ForOtherUser();
            if (step.Route is null or { IsEntrance: true } || (isLogin && !step.Sources().Any(IsChangedByRequest)))
            {
                return other;
            }

            return other with
            {
                Name = $"{step.Name}_rival",
                Preconditions = [.. step.Preconditions.Select(one => Own(one, isLogin: false))],
                Values = step.Values.SetItems(step.Values.Where(static one => one.Value.Source is not null)
                    .Select(one => KeyValuePair.Create(one.Key, one.Value with { Source = SourceOf(one.Key, one.Value.Source!) }))),
            };

            RequestStep Own(RequestStep reference, bool isLogin) => other.Resolve(Mirror(step.Resolve(reference), names, isLogin));

            // The other user resolves each reference to its own step. So swapping it here leads back to the shared one.
            RequestStep SourceOf(RouteInput input, RequestStep source) =>
                input == step.Route.Login || names.Contains(step.Resolve(source).FullName)
                    || (step != own && source.Route is { IsEntrance: true })
                    ? Own(source, isLogin: input == step.Route.Login)
                    : source.ForOtherUser();
        }

        bool IsChangedByRequest(RequestStep source) =>
            source.Route!.Successes.Take(1).Any(one => one.Tables.Any(table => Modifies(first, table)));
    }

    private static IEnumerable<InputValue> Following(InputValue key)
    {
        while (key.Source is { Route.Writes: true } || Position().IsMatch(key.Text))
        {
            yield return key = key.Source is { Route.Writes: true } creator
                ? key with { Source = creator.Again() }
                : key with { Text = Position().Replace(key.Text, static number => $"{int.Parse(number.ValueSpan, provider: null) + 1}") };
        }
    }

    // The key may be in the path and in the body, and the other row needs the same preparation.
    private static RequestStep WithKey(RequestStep own, RouteInput key, InputValue value, int number)
    {
        IEnumerable<RouteInput> places =
            own.GivenInputs().Where(one => one == key || (one.Place != key.Place && IsKey(one) && own[one] == own[key]));
        return own.With(places, value) with
        {
            Name = $"{own.Name}_row{number + 2}",
            Preconditions = [.. own.Preconditions.Select(Prepare)],
        };

        RequestStep Prepare(RequestStep step) => (own[key].Source, value.Source) is ({ } old, { } next) && step.Sources().Contains(old)
            ? step.WithSource(old, next) with { Name = $"{step.Name}_row{number + 2}" }
            : step;
    }

    // Existing rows come first, because each new row takes the table further from a minimum that a rule may protect.
    private IEnumerable<RequestStep> ForOtherRows(RequestStep own, RouteInput key)
    {
        IEnumerable<InputValue> existing = choices.For(own, key, refused: null)
            .Where(value => value.Source is { Route.Writes: true } source && own.Sequence().Any(step => step.FullName == source.FullName))
            .Where(value => value.Source!.Name != own[key].Source?.Name && value.Source.Route != own[key].Source?.Route);
        return existing.Take(1).Concat(Following(own[key])).Take(RowsMax).Select((value, number) => WithKey(own, key, value, number));
    }

    // For example, one of three administrators must stay. The first resigns beforehand, and the other two then compete.
    private IEnumerable<RequestStep> UntilRefusal(RequestStep own, IEnumerable<RequestStep> rivals)
    {
        List<RequestStep> before = [];
        foreach (RequestStep rival in rivals)
        {
            RequestStep both = Both(own, rival, before);
            if (IsExcluded(both))
            {
                yield return both;
            }

            before.AddRange(Succeeds(both) ? [rival] : []);
        }
    }

    private bool Succeeds(RequestStep both) => send(both) is { Reaches: true } && !IsCopy(both);

    private bool ChangesSameRow(RequestStep both) => Succeeds(both) && runner.ExchangesOf(both) is [.., var first, var second]
        && first.Rows.Any(row => row.Key is not [] && second.Rows.Any(row.IsOfSameRow));

    private bool IsExcluded(RequestStep both) => send(both) is { Reaches: false, Exchange.Status: not Statuses.NotFound } && !IsCopy(both)
        && send(both with { Earlier = [.. both.Earlier.SkipLast(1)] }) is { Reaches: true };

    private bool IsCopy(RequestStep both) => runner.ExchangesOf(both) is [.., { Request: var first }, { Request: var second }]
        && (first.Path, first.Text) == (second.Path, second.Text) && first.Headers.SequenceEqual(second.Headers);
}
