namespace SimGraph.Coyote.Tests.Zoom.Inbox;

/// <summary>The defects that can be planted in an inbox.</summary>
internal enum InboxDefect
{
    /// <summary>A wake counts as handled as soon as its event arrives, before the turn has read the flags.</summary>
    WakeIsTakenWithItsEvent,

    /// <summary>A caller that waits for room gets a success result, although its event was not accepted.</summary>
    LosesWhatWaitsForRoom,

    /// <summary>A closed inbox reports events as accepted.</summary>
    AcceptsWhenClosed,
}
