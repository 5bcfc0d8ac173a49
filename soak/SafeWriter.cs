using System.Text;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak;

/// <summary>Passes each text through <see cref="SafeText"/>, so that no command can forget it. It does not own its target.</summary>
internal sealed class SafeWriter(TextWriter target) : TextWriter(target.FormatProvider)
{
    public override Encoding Encoding => target.Encoding;

    public override void Write(char value) => target.Write(value);

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(string? value) => target.Write(Filtered(value));

    public override void WriteLine(string? value) => target.WriteLine(Filtered(value));

    public override void Flush() => target.Flush();

    private string Filtered(string? text) => SafeText.Of(text ?? string.Empty).ReplaceLineEndings(target.NewLine);
}
