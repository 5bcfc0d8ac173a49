namespace SimGraph.Rules.Rows;

/// <summary>The simulator's own connection to a server. Its methods block, and throw <see cref="DatabaseException"/>.</summary>
internal interface IServerLink
{
    /// <summary>The bytes leave when <see cref="Receive"/> has to wait.</summary>
    void Send(ReadOnlySpan<byte> bytes);

    byte[] Receive(int count);

    /// <summary>Encrypts all further bytes. It accepts any certificate, and presents none.</summary>
    void StartTls();

    void Close();
}
