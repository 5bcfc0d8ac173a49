// Each event is one line with fixed columns. docs/reference/reports.md is the legend: add every new kind there too.
//
// Long machine names are cut with ~, and a line break in a detail appears as |.

using System.Globalization;
using System.Text;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Simulation.Trace;

/// <summary>Formats trace events as the lines of an event log.</summary>
public static class EventLine
{
    private const int MachineWidth = 9;
    private const int KindWidth = 11;
    private const int ReferenceWidth = 17;

    /// <summary>The column headings.</summary>
    public const string Head = " virtual time  machine   kind        #event <-cause     detail";

    /// <summary>Formats an event as one line.</summary>
    public static string Format(TraceRecord record)
    {
        string reference = record.Cause > 0 ? Invariant($"#{record.Number} <-{record.Cause}") : Invariant($"#{record.Number}");
        string task = record.Task is null ? string.Empty : $"  [{record.Task}]";
        return Format(record, NameOf(record.Kind), reference, DetailOf(record) + task);
    }

    /// <summary>Returns the printed name of an event kind.</summary>
    public static string NameOf(TraceKind kind) => kind switch
    {
        TraceKind.StopRequested => "stop",
        TraceKind.PowerLoss => "power-loss",
        TraceKind.ClockJump => "clock-jump",
        TraceKind.ClockDrift => "clock-drift",
        TraceKind.Violation => "VIOLATION",
        TraceKind.Fault => "FAULT",
        TraceKind.ConnectFailed => "no-connect",
        TraceKind.DiskLoss => "disk-loss",
        _ => kind.ToString().ToLowerInvariant(),
    };

    /// <summary>Formats an event's details as one line, without secrets and control characters.</summary>
    public static string DetailOf(TraceRecord record)
    {
        string numbers = NumbersOf(record);
        string? text = record.Text is null ? null : OneLine(Secrets.Hide(record.Text));
        return text is null ? numbers : numbers.Length == 0 ? text : $"{numbers}: {text}";
    }

    /// <summary>Formats a message in the columns of the event that sent it.</summary>
    internal static string Format(TraceMessage message, TraceRecord send) => Format(
        send, "message", Invariant($"#{send.Number}"),
        Invariant($"c{message.Connection} to {message.To}{(message.Delivered == 0 ? ", never arrived" : null)}: {message.Text}"));

    private static string Format(TraceRecord record, string kind, string reference, string detail)
    {
        var line = new StringBuilder(128);
        line.Append(record.At.TotalSeconds.ToString("0.000000", CultureInfo.InvariantCulture).PadLeft(13)).Append("  ");
        Column(line, record.Machine, MachineWidth);
        Column(line, kind, KindWidth);
        Column(line, reference, ReferenceWidth);
        return line.Append(' ').Append(SafeText.WithoutCommands(detail)).ToString().TrimEnd();
    }

    private static string NumbersOf(TraceRecord record) => record.Kind switch
    {
        TraceKind.Note when record.Level is { } level => level.ToString().ToLowerInvariant(),
        TraceKind.Note or TraceKind.StopRequested or TraceKind.Pause or TraceKind.Resume or TraceKind.Wipe => string.Empty,
        TraceKind.Boot or TraceKind.Exit or TraceKind.Abort or TraceKind.Crash or TraceKind.PowerLoss =>
            Invariant($"process {record.First}"),
        TraceKind.ClockJump => Invariant($"by {new TimeSpan(record.First).TotalSeconds:+0.000000;-0.000000} s"),
        TraceKind.ClockDrift => Invariant($"to {record.First:+0;-0;0} ppm"),
        TraceKind.Violation => Invariant($"class {record.First}"),
        TraceKind.Connect => Invariant($"c{record.First} to port {record.Second}"),
        TraceKind.Connected or TraceKind.ConnectFailed or TraceKind.Reset => Invariant($"c{record.First}"),
        TraceKind.Close => Invariant($"c{record.First} {EndOf(record.Second)}"),
        TraceKind.Span when record.At.Ticks > record.First =>
            Invariant($"{(record.At - new TimeSpan(record.First)).TotalSeconds:0.000000} s"),
        TraceKind.Span or TraceKind.Role => string.Empty,
        TraceKind.Send or TraceKind.Deliver or TraceKind.Encrypt => Invariant($"c{record.First} {record.Second} bytes"),
        TraceKind.Listen => Invariant($"port {record.First} {(record.Second == 1 ? "opened" : "closed")}"),
        TraceKind.Partition when record is { First: 0, Second: 0 } => "all healed",
        TraceKind.Partition => record.Second == 1 ? "reconnected to all" : Invariant($"healed with machine {record.First}"),
        TraceKind.File => record.First == 1 ? "changed" : "inspected",
        TraceKind.Write =>
            record.Second < 0 ? Invariant($"length {record.First}") : Invariant($"at {record.First}, {record.Second} bytes"),
        TraceKind.Read => Invariant($"at {record.First}, {record.Second} bytes"),
        TraceKind.Flush => record.First == 0 ? "folder" : Invariant($"file {record.First}"),
        TraceKind.DiskLoss => Invariant($"{record.First} writes and {record.Second} names lost or torn"),
        TraceKind.Phase or TraceKind.Fault or TraceKind.Client or TraceKind.Output when record.Text is not null => string.Empty,
        _ when record.Text is not null && record.First == 0 && record.Second == 0 => string.Empty,
        _ => Invariant($"{record.First} {record.Second}"),
    };

    private static string EndOf(long how) => how switch
    {
        1 => "half-closed",
        5 => "aborted",
        6 => "vanished",
        _ => "closed",
    };

    private static void Column(StringBuilder line, string text, int width) =>
        line.Append(text.Length > width ? string.Concat(text.AsSpan(0, width - 1), "~") : text.PadRight(width)).Append(' ');

    private static string OneLine(string text) => text.Any(char.IsControl)
        ? string.Concat(text.ReplaceLineEndings(" | ").Select(c => char.IsControl(c) && c != '\t' ? '?' : c))
        : text;
}
