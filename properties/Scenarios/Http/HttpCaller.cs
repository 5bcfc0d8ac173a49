using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Properties.Http;

/// <summary>Asks members, each time over a connection of its own; may read slowly, and hang up.</summary>
internal sealed class HttpCaller(IPlatform platform, HttpPlan plan)
{
    /// <summary>No part of a request or response is longer.</summary>
    public const int MessageBytesMax = 1 << 24;

    /// <summary>The last part of a whole answer, like the last chunk of HTTP: a crash may close the connection in order too.</summary>
    public static ReadOnlyMemory<byte> EndOfAnswer { get; } = new byte[] { 0 };

    /// <summary>Sends a request and takes the answer, or what there is of it when the time is up.</summary>
    public async Task<HttpReply> AskAsync(NetworkAddress address, HttpRequest request, TimeSpan patience, CancellationToken stop)
    {
        using Deadline deadline = Deadline.After(platform.Clock, patience, stop);
        bool wasSent = false;
        var pieces = new List<string>();
        bool isWhole = false;
        try
        {
            IConnection connection = await platform.Network.ConnectAsync(address, deadline.Token);
            await using var messages = new MessageConnection(connection, MessageBytesMax);
            wasSent = true;
            string headers = string.IsNullOrEmpty(request.Token)
                ? request.Headers : $"Authorization: Bearer {request.Token}\n{request.Headers}";
            headers = request.IsCompressed ? $"Content-Encoding: gzip\n{headers}" : headers;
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

            while (await messages.ReceiveAsync(deadline.Token) is { } piece)
            {
                if (piece.Span.SequenceEqual(EndOfAnswer.Span))
                {
                    isWhole = pieces.Count > 0;
                    break;
                }

                pieces.Add(Encoding.UTF8.GetString(piece.Span));
                if (plan.ReadTimeMax > TimeSpan.Zero)
                {
                    await platform.Clock.DelayAsync(plan.ReadTimeMax * platform.Random.Get("reader").NextDouble(), deadline.Token);
                }
            }
        }
        catch (NetworkException)
        {
            // What came is what there is.
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            // No more patience.
        }

        return new HttpReply(
            wasSent, pieces.Count == 0 ? 0 : int.Parse(pieces[0], System.Globalization.CultureInfo.InvariantCulture),
            string.Concat(pieces.Skip(1)), isWhole);
    }
}
