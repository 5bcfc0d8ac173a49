namespace SimGraph.Storage.Audit;

public enum AuditExportFormat
{
    /// <summary>The lines of the log, unchanged, so that their hashes can be verified.</summary>
    JsonLines = 0,

    /// <summary>One JSON array of the same objects.</summary>
    Json = 1,

    /// <summary>RFC 4180, with a header. A field that a spreadsheet would treat as a formula is prefixed with an apostrophe.</summary>
    Csv = 2,

    /// <summary>RFC 5424, one message per line, facility 13 (log audit).</summary>
    Syslog = 3,
}
