using System.Text.RegularExpressions;
using SimGraph.Rules.Endpoints;

namespace SimGraph.Rules.Generation;

// Names only order the guesses of the search. No verdict depends on them.
/// <summary>Compares the names of inputs, columns and tables, in whatever case and number.</summary>
internal static partial class InputNames
{
    /// <summary>The values of <see cref="Similarity"/>.</summary>
    public const int Same = 3, SameEnding = 2, Contained = 1;

    [GeneratedRegex(@"\p{Lu}+s?(?!\p{Ll})|\p{Lu}?\p{Ll}+")]
    private static partial Regex Word();

    /// <summary>Returns "product id" for <c>ProductId</c> and for <c>product_id</c>.</summary>
    public static string WordsOf(string name) =>
        string.Join(' ', Word().Matches(name).Select(static word => word.Value)).ToLowerInvariant();

    /// <summary>Returns "categor" for <c>Categories</c> and for <c>category</c>.</summary>
    public static string StemOf(string name)
    {
        string letters = (name.All(char.IsLetter) ? name : string.Concat(name.Where(char.IsLetter))).ToLowerInvariant();
        return letters[..^(letters switch { [.., 'i', 'e', 's'] => 3, [.., 'e', 's'] => 2, [.., 's' or 'y' or 'e'] => 1, _ => 0 })];
    }

    public static bool IsMentioned(string name, string text) =>
        name is not [] && $" {WordsOf(text)} ".Contains($" {WordsOf(name)} ", StringComparison.Ordinal);

    public static bool IsId(string name) => WordsOf(name).Split(' ') is [.., "id" or "ids" or "uuid" or "guid"] or ["id", ..];

    public static bool IsKey(RouteInput input) =>
        input.References is not null || input.Kind == InputKind.Guid || (IsId(input.Name) && input.Children is []);

    /// <summary>Whether a route changes an existing row. A form can only POST, so its path tells, as in <c>/Movies/Edit</c>.</summary>
    public static bool IsUpdate(RouteShape shape) =>
        shape.Method is "PUT" or "PATCH" || (shape.Method == "POST" && Has(shape.Pattern, @"\b(edit|update|delete|remove)\b"));

    /// <summary>An entity that serves as a request has a member for the key that the database assigns.</summary>
    public static bool IsOwnKey(RouteInput input, RouteShape shape)
    {
        bool creates = shape.Method == "POST" && !shape.Template.EndsWith('}') && !IsUpdate(shape);
        bool identifiesParent = IsKey(input) && input.References is null && (SubjectOf(input.Name) is [] || input.IsKeyOfParent);
        bool isMember = !shape.Inputs.Contains(input);
        return creates && identifiesParent && isMember;
    }

    /// <summary>Returns "product" for <c>productId</c>, and nothing for <c>id</c>.</summary>
    public static string SubjectOf(string name) => string.Concat(WordsOf(name).Split(' ').Where(static word => !IsId(word)));

    public static bool Has(string name, string pattern) => Regex.IsMatch(WordsOf(name), pattern);

    /// <summary>Returns 0 for nouns that have nothing in common.</summary>
    public static int Similarity(string one, string other)
    {
        string[] stems = [.. new[] { one, other }.Select(StemOf).OrderBy(static stem => stem.Length)];
        return stems switch
        {
            [[], _] => 0,
            _ when stems[0] == stems[1] => Same,
            _ when stems[1].EndsWith(stems[0], StringComparison.Ordinal) => SameEnding,
            _ => stems[1].Contains(stems[0], StringComparison.Ordinal) ? Contained : 0,
        };
    }
}
