using System.Diagnostics;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Calls;

/// <summary>A connection that is not decoded. A call is all that the client sends until the server sends.</summary>
internal sealed class TurnConversation : Conversation
{
    public TurnConversation(Func<string, CoverageGap> obstacle) => Obstacle = obstacle;

    public static CallProtocol Traits { get; } = new("TCP", ServerRole.Service);

    public override CallProtocol Protocol => Traits;

    /// <param name="first">The first bytes of a client, which no other conversation recognizes.</param>
    public static TurnConversation Of(ReadOnlySpan<byte> first) => first switch
    {
        [0x16, 0x03, ..] => new(CallGaps.Encrypted),
        _ when first.StartsWith("PRI * HTTP/2"u8) => new(CallGaps.Http2),
        _ => new(CallGaps.Undecoded),
    };

    public override bool Recognizes(ReadOnlySpan<byte> first) => true;

    public override bool IsComplete(ReadOnlySpan<byte> request) => true;

    public override int? EndOfAnswer(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) => answer.Length;

    public override ObservedCall Describe(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) =>
        new(string.Empty, MessageText.Count(request.Length, "byte"))
        {
            Protocol = Traits,
            Faults = CallFault.OfRoundTrip(canBeRefused: false),
        };

    public override byte[] Refuse(ReadOnlySpan<byte> request, ReadOnlySpan<byte> answer) => throw new UnreachableException();
}
