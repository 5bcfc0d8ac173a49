using System.Globalization;

namespace SimGraph.TestRunner.Web;

/// <summary>Tells messages from data where an application keeps both: in its session, its cookies and the model of a view.</summary>
internal static class UserMessages
{
    /// <summary>True for "Please try again", and false for a key, a token, JSON or binary data.</summary>
    public static bool IsSentence(string text)
    {
        bool isData = text is ['{' or '[', ..]
            || text.Any(static one => one == '\uFFFD' || (char.IsControl(one) && !char.IsWhiteSpace(one)));
        bool hasWords = text.Split(' ').Count(static word => word is [var first, ..] && char.IsLetter(first)) > 1;

        // Chinese, Japanese and Thai have no spaces between words.
        return !isData && (hasWords || text.Any(static one => char.GetUnicodeCategory(one) == UnicodeCategory.OtherLetter));
    }
}
