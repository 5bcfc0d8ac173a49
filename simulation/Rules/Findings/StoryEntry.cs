using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Findings;

/// <summary>What a line of a <see cref="RequestStory"/> shows.</summary>
internal enum StoryEntryKind
{
    Call,
    Fault,

    /// <summary>The number of calls that are left out.</summary>
    Gap,

    /// <summary>The answer to the client, if the fault comes only after it.</summary>
    Answer,
}

/// <summary>A line of a <see cref="RequestStory"/>.</summary>
/// <param name="Kind">What it shows.</param>
/// <param name="Call">The call that it shows, or at whose moment it stands.</param>
/// <param name="Text">Its words, without those that name the caller and the server.</param>
internal sealed record StoryEntry(StoryEntryKind Kind, ObservedCall Call, string Text);
