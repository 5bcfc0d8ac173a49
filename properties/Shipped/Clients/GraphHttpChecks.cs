using System.Net.Sockets;
using System.Text;

namespace SimGraph.ShippedClients;

/// <summary>
/// Checks the answers that docs/database/http.md promises, on a new database server without TLS and a network without faults. It uses
/// sockets, because HttpClient cannot send most of these requests.
/// </summary>
internal sealed class GraphHttpChecks(string server)
{
    private const int HttpPort = 80;
    private const int SilenceSecondsMax = 90;

    // Each request is logged twice, and the console logger's queue holds 2,500 messages.
    private const int FloodRequests = 1_400;

    private static readonly TimeSpan IdleTime = TimeSpan.FromMinutes(6);

    /// <summary>Sends the start of a handshake or request. The server must close the connection.</summary>
    public static int ExpectDisconnect(string server, int port, string start)
    {
        Exchange($"incomplete message to port {port}", server, port, start);
        return 0;
    }

    public int CheckAnswers()
    {
        Expect("write", Post("{}"), 201);
        Expect("HEAD", Request("HEAD /count"), 200);
        Expect("absolute-form target", Request($"GET http://{server}/count"), 200);
        Expect("lone surrogate", Post("""{"labels":["\ud800"]}"""), 400);
        Expect("malformed upload", Request("POST /nodes", "Transfer-Encoding: chunked\r\n") + "xyz\r\n", 400, "body-malformed");
        Expect("stalled upload", Post("{}")[..^1], 408, "body-too-slow");
        Expect("DNS rebinding", Request("GET /count", "Accept-Language: en\r\n", "rebound.example"), 403, "foreign-host");
        Expect("program with another host name", Request("GET /count", host: "graph.example"), 200);
        Expect("IPv4 client in the audit log", Request("GET /audit"), 200, "\"actor\":\"10.");
        CheckMetrics();
        return 0;
    }

    /// <summary>All requests must be answered even though the server's log output is not being read.</summary>
    public int FillLogQueue()
    {
        string requests = string.Concat(Enumerable.Repeat($"GET /health/live HTTP/1.1\r\nHost: {server}\r\n\r\n", FloodRequests));
        Expect("write with a full log queue", requests + Post("{}"), 200, "HTTP/1.1 201 ");
        return 0;
    }

    private static string Exchange(string check, string server, int port, string request)
    {
        using var client = new TcpClient(server, port) { ReceiveTimeout = SilenceSecondsMax * 1000 };
        using NetworkStream stream = client.GetStream();
        using var answer = new MemoryStream();
        stream.Write(Encoding.UTF8.GetBytes(request));
        try
        {
            stream.CopyTo(answer);
        }
        catch (IOException exception) when (exception.InnerException is SocketException { SocketErrorCode: SocketError.TimedOut })
        {
            throw new TimeoutException($"{check}: the connection is still open after {SilenceSecondsMax} s of silence");
        }
        catch (IOException)
        {
            // A reset closes the connection too.
        }

        return Encoding.UTF8.GetString(answer.ToArray());
    }

    private void CheckMetrics()
    {
        const string Write = "http_request_method=\"POST\"";
        string request = Request("GET /metrics");
        Expect("metric names with units", request, 200, "\nsimgraph_http_request_duration_seconds_count{");
        Expect("metric names without units", request, 200, "\nsimgraph_http_request_duration_count{");
        Expect("metrics by method", request, 200, Write);
        Thread.Sleep(IdleTime);
        Expect("metrics after idle minutes", request, 200, Write);
    }

    private string Request(string line, string headers = "", string? host = null) =>
        $"{line} HTTP/1.1\r\nHost: {host ?? server}\r\nConnection: close\r\n{headers}\r\n";

    private string Post(string node) => Request("POST /nodes", $"Content-Length: {node.Length}\r\n") + node;

    private void Expect(string check, string request, int status, string content = "")
    {
        const int ShownMax = 600;
        string answer = Exchange(check, server, HttpPort, request);
        if (!answer.StartsWith($"HTTP/1.1 {status} ", StringComparison.Ordinal) || !answer.Contains(content, StringComparison.Ordinal))
        {
            throw new InvalidOperationException(
                $"{check}: expected {status} with '{content.Trim()}', but got {answer[..Math.Min(answer.Length, ShownMax)]}");
        }
    }
}
