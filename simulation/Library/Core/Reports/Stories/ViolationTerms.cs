using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Rates items by the numbers, keys, machines and words that they share with the violation. Rare ones count most.</summary>
internal static partial class ViolationTerms
{
    /// <summary>A term that occurs in at most this many requests or other items is distinctive.</summary>
    private const double RareMax = 4;

    /// <summary>A term that occurs more often fades faster, so that several common ones do not add up to a distinctive one.</summary>
    private const double CommonMin = 24;
    private const int StemLength = 3;

    public static void Rate(IReadOnlyList<StoryItem> items, string message, IReadOnlyList<string> ratedLines)
    {
        Dictionary<string, double> terms = TermsOf(ratedLines);
        var row = FailingRow.Find(
            TokensOf(ratedLines).Where(static term => term.Contains(' ', StringComparison.Ordinal)), items.OfType<StoryCall>());
        row?.LastWrite.Evidence = ItemKind.Row;
        List<(StoryItem Item, string Term, double Share)> hits = [];

        // The numbers in a schema are sizes and versions, and not the keys of rows.
        foreach (StoryItem item in items
            .Where(static item => item is not StoryCall { HasFailed: false } one || !RequestData.DefinesSchema(one)))
        {
            // The number of a replica, as in "shop-2", is not a value.
            string text = item is StoryCall exchange ? TextOf(exchange)
                : message.Contains(item.Source.Machine, StringComparison.Ordinal) ? item.Text
                : item.Text.Replace(item.Source.Machine, null, StringComparison.Ordinal);

            // An answer often lists many values, whereas a request is about the ones that it names.
            string[] asked = [.. Find(Quantity().Replace(text, " "))];
            hits.AddRange(asked.Select(term => (item, term, item.Source.Kind == TraceKind.Output ? 0.6 : 1)));
            if (item is StoryCall { Answer: { } answer } request)
            {
                // The rows that a write returns are those that it has changed.
                double share = answer.IsSql && request.IsWrite ? 1 : 0.5;
                hits.AddRange(Find(answer.IsSql ? $"{answer.Text}\n{answer.Detail}" : answer.Text).Except(asked)
                    .Select(term => (item, term, share)));
            }
        }

        foreach (IGrouping<string, (StoryItem Item, string Term, double Share)> term in hits.GroupBy(static hit => hit.Term))
        {
            int count = term.DistinctBy(static hit => hit.Item.Root).Count();
            double rarity = Math.Min(1, Math.Sqrt(RareMax / count)) * Math.Min(1, Math.Sqrt(CommonMin / count));
            foreach ((StoryItem item, _, double share) in term)
            {
                item.Mention += terms[term.Key] * rarity * share;
            }
        }

        foreach (StoryItem item in items)
        {
            item.Mention = 2 * item.Mention / (1 + item.Mention);
        }

        string TextOf(StoryCall request) =>
            row is not null && request.Request.IsSql ? row.WithoutCoincidences(request.Asked) : request.Asked;

        IEnumerable<string> Find(string text) => TokensOf(text).Where(terms.ContainsKey).Distinct();
    }

    // The first value usually names the subject, as in "order 16 was charged 2 times".
    private static Dictionary<string, double> TermsOf(IEnumerable<string> violation)
    {
        var terms = new Dictionary<string, double>(StringComparer.Ordinal);
        double next = 1;
        foreach (string token in TokensOf(violation))
        {
            if (token.Contains(' ', StringComparison.Ordinal))
            {
                terms.TryAdd(token, next);
            }
            else if (token.Any(char.IsDigit))
            {
                next = terms.TryAdd(token, next) ? 0.5 : next;
            }
            else if (token.Length > 3)
            {
                terms.TryAdd(token, 0.12);
            }
        }

        return terms;
    }

    /// <summary>Returns the words, and each number also with the stem before it: "account 10" then matches "accountId":10.</summary>
    public static IEnumerable<string> TokensOf(string text)
    {
        string previous = string.Empty;
        foreach (string token in Token().Matches(text).Select(static match => match.Value.ToUpperInvariant()))
        {
            if (char.IsDigit(token[^1]) && previous.Length >= StemLength && char.IsLetter(previous[^1]))
            {
                yield return $"{previous[..StemLength]} {token}";
            }

            yield return previous = token;
        }
    }

    private static IEnumerable<string> TokensOf(IEnumerable<string> violation) =>
        violation.Where(static line => !ViolationLines.IsFrame(line)).SelectMany(static line => TokensOf(Quantity().Replace(line, " ")));

    [GeneratedRegex(@"(?<![\w$.])-?[0-9]+(\.[0-9]+)*(?!\w)|(?<!\$)\w+")]
    private static partial Regex Token();

    // Such numbers identify nothing, whichever program has printed them.
    [GeneratedRegex(@"exit code [0-9]+|\b[0-9.]+ (virtual )?(s|ms|minutes|times|bytes?)\b")]
    private static partial Regex Quantity();
}
