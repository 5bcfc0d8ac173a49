using System.Text.Json;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>Checks every client's responses: a stream that the server ends normally is complete, or its last line is an error.</summary>
internal static class HttpStreamCheck
{
    public static void Check(World world, HttpRequest request, HttpReply reply)
    {
        if (reply is { IsComplete: true, Status: 200 } && request.Method != "HEAD" && !IsComplete(request, reply.Text))
        {
            world.Fail(
                ViolationClass.Safety, "http.part-for-the-whole",
                $"the response to {request.Method} {request.Target} ended normally, but is incomplete; its last line is "
                    + $"'{LastLineOf(reply.Text)}'");
        }
    }

    public static bool IsComplete(HttpRequest request, string body)
    {
        ReadOnlySpan<char> last = LastLineOf(body);

        // A stream has passed every check of its request, so only a fault, a limit of its query or the guest's revocation can end it.
        bool hasFailed = last.StartsWith("""{"error":{"status":50""") || last.StartsWith("""{"error":{"status":422""")
            || (request.Token == HttpTokens.GuestToken && last.StartsWith("""{"error":{"status":401"""));
        return request.Route switch
        {
            "changes" => hasFailed,
            "scan" or "traverse" or "query" =>
                hasFailed || last.StartsWith("""{"end":""") || request.Body.Contains("\"explain\"", StringComparison.Ordinal),
            "export" when HasFormat("graphml") => last.EndsWith("</graphml>"),
            "export" when !HasFormat("csv") => HasAnnouncedLines(body.AsSpan().TrimEnd()),
            "audit" when HasFormat("json") => last is [.., ']'],
            _ => true,
        };

        bool HasFormat(string format) => request.Target.Split('?', '&').Contains($"format={format}");
    }

    private static ReadOnlySpan<char> LastLineOf(string body)
    {
        ReadOnlySpan<char> text = body.AsSpan().TrimEnd();
        return text[(text.LastIndexOf('\n') + 1)..];
    }

    private static bool HasAnnouncedLines(ReadOnlySpan<char> export)
    {
        if (export.IsEmpty)
        {
            return false;
        }

        JsonElement header = JsonElement.Parse(export.IndexOf('\n') is > 0 and int end ? export[..end] : export);
        return export.Count('\n') == Count("nodes") + Count("edges") + Count("indexes");

        int Count(string kind) => header.GetProperty(kind).GetInt32();
    }
}
