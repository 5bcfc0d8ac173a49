namespace SimGraph.Runtime.Messaging;

/// <summary>
/// A message of one or more frames, delivered atomically. The bytes must not change after the message is passed to a socket.
/// </summary>
public sealed class Message
{
    /// <summary>The maximum number of frames in a message.</summary>
    public const int FramesMax = 64;

    private readonly ReadOnlyMemory<byte>[] _frames;

    /// <param name="frames">1 to <see cref="FramesMax"/> frames; a frame may be empty.</param>
    /// <exception cref="ArgumentException">There are no frames, or too many.</exception>
    public Message(params ReadOnlyMemory<byte>[] frames)
    {
        ArgumentNullException.ThrowIfNull(frames);
        if (frames.Length is < 1 or > FramesMax)
        {
            throw new ArgumentException($"a message has 1 to {FramesMax} frames, not {frames.Length}", nameof(frames));
        }

        _frames = frames;
        foreach (ReadOnlyMemory<byte> frame in frames)
        {
            Length += frame.Length;
        }
    }

    /// <summary>Number of frames.</summary>
    public int Count => _frames.Length;

    /// <summary>The total size of all frames in bytes.</summary>
    public long Length { get; }

    /// <summary>The frame at an index.</summary>
    public ReadOnlyMemory<byte> this[int index] => _frames[index];

    /// <summary>Returns the message with a frame prepended, as a router delivers it.</summary>
    public Message Prepend(ReadOnlyMemory<byte> frame) => new([frame, .. _frames]);

    /// <summary>Returns the message without its first frame, as a router sends it.</summary>
    /// <exception cref="ArgumentException">There is no other frame.</exception>
    public Message WithoutFirst() => new(_frames[1..]);
}
