using System.Globalization;
using SimGraph.Http.Access;
using SimGraph.Http.Routing;
using SimGraph.Storage.Audit;

namespace SimGraph.Http.Endpoints;

/// <summary>Exports and verifies this node's audit log.</summary>
internal sealed class AuditEndpoints(AuditLog? log)
{
    // A compressed member of a file, its plain text, the lines in it, and a piece of the response.
    private const int ReaderBytes = 1024 * 1024;

    public IEnumerable<HttpRoute> Routes =>
    [
        new("GET", "/audit", ExportAsync)
        {
            Role = AccessRole.Operate,
            Parameters = ["format", "after", "from", "until", "actor", "action", "limit"],
            IsStream = true,
        },
        new("GET", "/audit/verification", VerifyAsync) { Role = AccessRole.Operate, IsStream = true },
    ];

    private async Task ExportAsync(HttpCall call)
    {
        (AuditExportFormat format, string contentType) = call.Choice(
            "format",
            ("jsonl", (AuditExportFormat.JsonLines, "application/x-ndjson")),
            ("json", (AuditExportFormat.Json, "application/json")),
            ("csv", (AuditExportFormat.Csv, "text/csv; charset=utf-8")),
            ("syslog", (AuditExportFormat.Syslog, "text/plain; charset=utf-8")));
        var filter = new AuditFilter
        {
            After = (ulong)call.Number("after", 0, 0, long.MaxValue),
            From = TimeOf(call, "from"),
            Until = TimeOf(call, "until"),
            Actor = call.Text("actor"),
            Action = call.Text("action"),
            CountMax = call.Number("limit", long.MaxValue, 1, long.MaxValue),
        };
        HttpCall.Checked(() =>
        {
            filter.Validate();
            return filter;
        });
        bool hasBegun = false;
        try
        {
            await ReadAsync(call, audit => audit.ExportAsync(
                filter,
                format,
                async (piece, cancellation) =>
                {
                    if (!hasBegun)
                    {
                        hasBegun = true;
                        await call.Exchange.BeginAsync(new HttpHead(200, contentType, null), cancellation);
                    }

                    await call.Exchange.WriteAsync(piece, cancellation);
                },
                call.Cancellation));
            if (!hasBegun)
            {
                await call.Exchange.BeginAsync(new HttpHead(200, contentType, 0), call.Cancellation);
            }
        }
        catch when (hasBegun)
        {
            // No export format can express an error, so abort the connection: the response must not look complete.
            call.Exchange.Cut();
            throw;
        }
    }

    private async Task VerifyAsync(HttpCall call)
    {
        AuditVerification found = await ReadAsync(call, audit => audit.VerifyAsync(call.Cancellation));
        await call.RespondAsync(200, writer =>
        {
            writer.WriteBoolean("sound", found.IsSound);
            writer.WriteNumber("first", found.FirstSequence);
            writer.WriteNumber("last", found.LastSequence);
            writer.WriteString("hash", found.LastHash);
            if (found.FirstBad is { } bad)
            {
                writer.WriteString("defect", bad.ToString());
            }
        });
    }

    private async Task<T> ReadAsync<T>(HttpCall call, Func<AuditLog, Task<T>> read)
    {
        call.Memory.Reserve(ReaderBytes);
        try
        {
            return await read(log ?? throw new HttpProblemException(404, "not-audited", "this node keeps no audit log"));
        }
        catch (AuditException exception)
        {
            throw new HttpProblemException(503, "disk-failed", exception.Message);
        }
        catch (AuditCorruptException exception)
        {
            throw new HttpProblemException(500, "audit-damaged", exception.Message);
        }
    }

    private static DateTimeOffset? TimeOf(HttpCall call, string name) => call.Text(name) is not { } text
        ? null
        : DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset time)
            ? time
            : throw HttpProblemException.BadRequest($"{name}={text}: a time such as 2026-12-17T20:00:00Z is required");
}
