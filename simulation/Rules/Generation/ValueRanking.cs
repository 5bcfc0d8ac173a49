using System.Globalization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Endpoints;

namespace SimGraph.Rules.Generation;

/// <summary>Rates how well the known values suit one input. For <c>productId</c>, the key of a new row in Products is best.</summary>
/// <param name="route">The route of the input.</param>
/// <param name="input">The input.</param>
/// <param name="tables">The tables in which a refused request has looked for something.</param>
internal sealed class ValueRanking(SearchedRoute route, RouteInput input, string[] tables)
{
    // A score adds up these points. From Good on, a value has the name or the table that the input asks for.
    private const int Good = 20, PerSimilarTable = 10, PerSimilarName = 7, ForReadTable = 5, ForStored = 3;
    private const int Suggestions = 4;
    private const string Code = "(token|code|otp|key)$", Amount = "amount|total|price";

    private readonly bool _isKey = InputNames.IsKey(input);

    /// <summary>What the input identifies: "product" for <c>productId</c>, or else the object around it, or the path before it.</summary>
    private string Subject => field ??= (input.References ?? NamedSubject) is [_, ..] named
        ? named
        : Parent?.Name ?? route.Shape.Template.Split($"{{{input.Name}}}")[0];

    private string? NamedSubject => InputNames.IsId(input.Name) ? InputNames.SubjectOf(input.Name) : null;

    private RouteInput? Parent => route.Inputs.Except(route.Shape.Inputs).FirstOrDefault(other => other.Children.Contains(input));

    /// <summary>Returns references to the best values, and whether the first is a good match.</summary>
    public (InputValue[] Values, bool IsGood) BestOf(IEnumerable<KnownValue> values)
    {
        KnownValue[] ranked =
        [
            .. from known in values
               where known.Source.Step.Route != route && HasType(known.Sample)
               let score = ScoreOf(known)
               where score > 0
               orderby score + BonusOf(known) descending, known.Source.Step.Route is null
               select known,
        ];

        // A later step that changes a row shows its values again. For a key, that step is a further way to prepare the row.
        IEnumerable<KnownValue> distinct =
            ranked.DistinctBy(static one => (one.Subject, one.Name, one.IsKey ? one.Source.Step.Name : one.Sample));
        return ([.. distinct.Select(ReferenceTo).Distinct().Take(Suggestions)], ranked is [var best, ..] && ScoreOf(best) >= Good);
    }

    private InputValue ReferenceTo(KnownValue known) =>
        new(input.Kind is InputKind.Integer or InputKind.Decimal ? known.Reference : $"\"{known.Reference}\"", known.Source.Step);

    private bool HasType(string sample) => input.Kind switch
    {
        InputKind.Integer => long.TryParse(sample, CultureInfo.InvariantCulture, out _),
        InputKind.Decimal => decimal.TryParse(sample, CultureInfo.InvariantCulture, out _),
        InputKind.Guid => Guid.TryParse(sample, out _),
        _ => input.Kind is InputKind.Text or InputKind.Unknown,
    };

    private int ScoreOf(KnownValue known) => _isKey ? ScoreAsKey(known) : ScoreByName(known);

    private int BonusOf(KnownValue known)
    {
        bool isRead = tables.Any(table => TableNames.Matches(table, known.Subject));
        return known.IsStored ? ForStored + (isRead ? ForReadTable : 0) : 0;
    }

    // The model of a form often has a name such as "Input". Its path then says what Input.Id identifies.
    private int ClosenessOf(KnownValue known)
    {
        bool isKeyOfForm = input.Place == InputPlace.Form && InputNames.WordsOf(input.Name) == "id";
        return Math.Max(ClosenessOf(known, Subject), isKeyOfForm ? ClosenessOf(known, route.Shape.Template) : 0);
    }

    // From 0 to 3. In /orders/{orderId}/items/{id}, "items" counts more than "orders". In /Books/Edit/{id}, only an action is between.
    private static int ClosenessOf(KnownValue known, string path) => path.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse()
        .SkipWhile(static part => part is ['{', ..])
        .Select((noun, distance) => noun is ['{', ..] ? 0 : InputNames.Similarity(noun, known.Subject) - Math.Min(distance, 2))
        .Append(0).Max();

    private int ScoreAsKey(KnownValue known)
    {
        if (known.IsKey)
        {
            // POST /orders creates the key of /orders/{id}, whatever its table is called.
            bool isOfParentPath = known.IsStored && Subject.TrimEnd('/') == known.Source.Step.Route?.Shape.Template;
            return (PerSimilarTable * ClosenessOf(known)) + (isOfParentPath ? Good : 0) + (known.IsStored ? ForStored : 0);
        }

        bool isForeignKey = InputNames.Similarity(known.Name, input.Name) == InputNames.Same;
        int asPublicId = InputNames.IsId(known.Name) ? ClosenessOf(known) : 0;
        return isForeignKey ? Good : asPublicId;
    }

    private int ScoreByName(KnownValue known)
    {
        // "accountNumber" may be the column Number of Accounts.
        string qualified = InputNames.StemOf(known.Subject) + known.Name;
        int similarity = Math.Max(InputNames.Similarity(known.Name, input.Name), InputNames.Similarity(qualified, input.Name));
        bool areCodes = BothHave(Code), areAmounts = input.Kind == InputKind.Decimal && BothHave(Amount);
        if (similarity < InputNames.SameEnding && !areCodes && !areAmounts)
        {
            return input.Place == InputPlace.Path && known.IsKey ? ClosenessOf(known) : 0;
        }

        bool isConfirmation = areCodes && known.IsMailed && !InputNames.Has(input.Name, "refresh|access");
        return 1 + (PerSimilarName * similarity) + ClosenessOf(known) + (isConfirmation ? Good : 0);

        bool BothHave(string pattern) => InputNames.Has(input.Name, pattern) && InputNames.Has(known.Name, pattern);
    }
}
