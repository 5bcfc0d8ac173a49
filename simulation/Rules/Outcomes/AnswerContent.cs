using System.Text;
using SimGraph.Rules.Coverage;

namespace SimGraph.Rules.Outcomes;

/// <summary>What an answer says besides its status.</summary>
/// <param name="Location">The value of that header, if any.</param>
/// <param name="Body">Null if it is empty.</param>
internal readonly record struct AnswerContent(string? Location, string? Body)
{
    /// <summary>Whether the body is only the beginning of a larger one.</summary>
    public bool IsCut { get; init; }

    /// <summary>See <see cref="PageNotes.Messages"/>.</summary>
    public string? Messages { get; init; }

    public static AnswerContent Of(string? location, byte[] body, string? messages)
    {
        int kept = Math.Min(body.Length, CheckLimits.AnswerBytes.Max);
        string? text = kept == 0 ? null : FormTokens.RemoveFrom(Encoding.UTF8.GetString(body, 0, kept));
        return new AnswerContent(location, text) { IsCut = kept < body.Length, Messages = messages };
    }
}
