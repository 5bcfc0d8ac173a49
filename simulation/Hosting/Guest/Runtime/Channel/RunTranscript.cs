using System.Text;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Guest.Runtime.Channel;

/// <summary>What a run has exchanged with the parent. A copy of a snapshot sends it only at its end, so a crash leaves no trace.</summary>
internal sealed class RunTranscript
{
    private const int LengthMax = 16 << 20;

    private readonly StringBuilder _text = new();

    public bool IsOfCopy { get; set; }

    public bool IsComplete { get; private set; } = true;

    public string Text => _text.ToString();

    public List<(ContainerRequest Request, string Answer)> Containers { get; } = [];

    /// <summary>Ends this process. The original then executes the run itself.</summary>
    public static void AbandonCopy() => RealKernel.Call("exit_group", 1);

    public void Add(StringBuilder sent)
    {
        IsComplete &= _text.Length + sent.Length <= LengthMax;
        if (IsComplete)
        {
            _text.Append(sent);
        }
        else if (IsOfCopy)
        {
            AbandonCopy();
        }
    }
}
