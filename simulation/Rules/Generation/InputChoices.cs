using SimGraph.Rules.Calls;
using SimGraph.Rules.Endpoints;

namespace SimGraph.Rules.Generation;

/// <summary>Lists the values to try for an input, the likeliest first: references to earlier answers, invented values, and none.</summary>
internal sealed class InputChoices(StepCatalog catalog)
{
    private const string NamesExistingValue = "(token|code|otp|version|account number)$";

    /// <param name="step">The request.</param>
    /// <param name="input">One of its inputs.</param>
    /// <param name="refused">Its refusal; null before the first attempt.</param>
    public InputValue[] For(RequestStep step, RouteInput input, Attempt? refused)
    {
        RouteShape shape = step.Route!.Shape;
        if (input.IsContainer)
        {
            bool isWholeModel = shape.Inputs.Contains(input) && (input.Place == InputPlace.Body || input.Kind == InputKind.Object);
            return isWholeModel ? [InputValue.Filled] : ForContainer(input);
        }

        (InputValue[] found, bool isGood) = new ValueRanking(step.Route, input, refused?.Tables ?? []).BestOf(catalog.Values);
        InputValue[] unused = !isGood && IsOfNewRow(input, refused) ? [new(InputValue.Digits)] : [];
        InputValue[] known = [.. unused, .. found.Take(1).SelectMany(WithOtherRows), .. found.Skip(1)];
        bool isKey = InputNames.IsKey(input);
        bool refers = isKey || input.Place == InputPlace.Path || InputNames.Has(input.Name, NamesExistingValue);

        // A key cannot be guessed, except that of an initial row.
        InputValue[] invented = [.. InventedValues.For(step, input, refused?.Refusal ?? string.Empty).Take(isKey ? 2 : int.MaxValue)];
        InputValue[] all = refers && isGood ? [.. known, .. invented] : [.. invented.Take(1), .. known, .. invented.Skip(1)];
        if (input.Place == InputPlace.Path)
        {
            return all;
        }

        bool isUnresolvedReference = refers && !isGood;
        bool isLeftOut = input.IsUnusual || InputNames.IsOwnKey(input, shape) || (input.IsOptional && isUnresolvedReference);
        int beforeOmission = input.IsOptional ? 1 : 4;
        return [.. all.Take(isLeftOut ? 0 : beforeOmission).Append(InputValue.Omitted).Union(all)];
    }

    // If the insertion of a row has failed, the client chooses its key. The key of another row is no safe choice: it may be free during the
    // search, which never resets the database's sequences, and taken when the file runs alone.
    private static bool IsOfNewRow(RouteInput input, Attempt? refused) =>
        input is { Kind: InputKind.Integer, References: null } && InputNames.IsKey(input) && refused is not null
        && refused.Exchange.Calls.Where(static call => call.IsError).SelectMany(TableNames.FullNamesFilledBy)
            .Select(InputNames.StemOf).Any(table => InputNames.SubjectOf(input.Name) is [_, ..] subject
                && table.EndsWith(InputNames.StemOf(subject), StringComparison.Ordinal));

    private static InputValue[] ForContainer(RouteInput input)
    {
        InputValue[] empty = input switch
        {
            { Place: not InputPlace.Body } => [InputValue.Omitted],
            { Kind: InputKind.List } => [InputValue.EmptyList, InputValue.Omitted],
            _ => [InputValue.Omitted, InputValue.EmptyObject],
        };
        return input.IsUnusual ? [.. empty.Except([InputValue.EmptyObject]), InputValue.Filled] : [InputValue.Filled, .. empty];
    }

    // A request may need the other user's row, or a second one of its own user.
    private static InputValue[] WithOtherRows(InputValue value) =>
        [value, value with { Source = value.Source!.ForOtherUser() }, value with { Source = value.Source.Again() }];
}
