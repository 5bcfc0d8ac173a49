using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Sends requests to members, each on a new connection. It may read slowly or disconnect early.</summary>
internal sealed class HttpCaller(World world, IPlatform platform, Func<TimeSpan>? readTimeMax = null)
{
    /// <summary>The maximum length of one part of a request or response.</summary>
    public const int MessageBytesMax = 1 << 24;

    private static readonly TimeSpan RedialPause = TimeSpan.FromMilliseconds(1);

    /// <summary>Marks a complete response, like HTTP's last chunk: a crash can also close the connection cleanly.</summary>
    public static ReadOnlyMemory<byte> EndOfAnswer { get; } = new byte[] { 0 };

    /// <summary>Sends a request and returns the response, or the part of it that arrived before the timeout.</summary>
    public async Task<HttpReply> AskAsync(NetworkAddress address, HttpRequest request, TimeSpan patience, CancellationToken stop)
    {
        using Deadline deadline = Deadline.After(platform.Clock, patience, stop);
        bool wasSent = false;
        var chunks = new List<string>();
        bool isComplete = false;
        try
        {
            IConnection connection = await platform.Network.ConnectAsync(address, deadline.Token);
            await using var messages = new MessageConnection(connection, MessageBytesMax);
            wasSent = true;
            string headers = string.IsNullOrEmpty(request.Token)
                ? request.Headers : $"Authorization: Bearer {request.Token}\n{request.Headers}";
            string encodings = string.Join(", ", Enumerable.Repeat("gzip", request.Compressions));
            headers = encodings.Length > 0 ? $"Content-Encoding: {encodings}\n{headers}" : headers;
            foreach (string part in new[] { request.Method, request.Target, headers })
            {
                await messages.SendAsync(Encoding.UTF8.GetBytes(part), deadline.Token);
            }

            byte[] body = request.EncodeBody();
            if (request.IsHalfSent)
            {
                byte[] begun = [.. BitConverter.GetBytes(body.Length), .. body[..(body.Length / 2)]];
                await connection.WriteAsync(begun, deadline.Token);
            }
            else
            {
                await messages.SendAsync(body, deadline.Token);
            }

            while (await messages.ReceiveAsync(deadline.Token) is { } chunk)
            {
                if (chunk.Span.SequenceEqual(EndOfAnswer.Span))
                {
                    isComplete = chunks.Count > 0;
                    break;
                }

                chunks.Add(Encoding.UTF8.GetString(chunk.Span));
                if (readTimeMax?.Invoke() is { Ticks: > 0 } timeMax)
                {
                    await platform.Clock.DelayAsync(timeMax * platform.Random.Get("reader").NextDouble(), deadline.Token);
                }
            }
        }
        catch (NetworkException)
        {
            // Return the part that has arrived. Some checks ask many times in a row, and must not dial an absent server without a pause.
            await platform.Clock.DelayAsync(wasSent ? TimeSpan.Zero : RedialPause, stop);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            // The client timed out.
        }

        ulong[] head = [.. chunks.FirstOrDefault("0 0").Split(' ').Select(ulong.Parse)];
        var reply = new HttpReply(wasSent, (int)head[0], string.Concat(chunks.Skip(1)), isComplete) { Index = head[1] };
        HttpStreamCheck.Check(world, request, reply);
        return reply;
    }
}
