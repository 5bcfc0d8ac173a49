namespace SimGraph.Hosting.Model.Servers.Amqp;

/// <summary>The class of a method in the upper 16 bits, and its number in the lower ones. Most answers have the next number.</summary>
internal enum AmqpMethod
{
    /// <summary>The protocol header, or a heartbeat.</summary>
    None = 0,
    ConnectionClose = (10 << 16) | 50,
    ConnectionBlocked = (10 << 16) | 60,
    ChannelOpen = (20 << 16) | 10,
    ChannelOpenOk = (20 << 16) | 11,
    ChannelClose = (20 << 16) | 40,
    ExchangeDeclare = (40 << 16) | 10,
    ExchangeDelete = (40 << 16) | 20,
    QueueDeclare = (50 << 16) | 10,
    QueueDeclareOk = (50 << 16) | 11,
    QueueBind = (50 << 16) | 20,
    QueuePurge = (50 << 16) | 30,
    QueueDelete = (50 << 16) | 40,
    QueueUnbind = (50 << 16) | 50,
    Consume = (60 << 16) | 20,
    ConsumeOk = (60 << 16) | 21,
    Cancel = (60 << 16) | 30,
    Publish = (60 << 16) | 40,
    Return = (60 << 16) | 50,
    Deliver = (60 << 16) | 60,
    Get = (60 << 16) | 70,
    GetOk = (60 << 16) | 71,
    GetEmpty = (60 << 16) | 72,
    Ack = (60 << 16) | 80,
    Reject = (60 << 16) | 90,
    Nack = (60 << 16) | 120,
    ConfirmSelect = (85 << 16) | 10,
    TxSelect = (90 << 16) | 10,
    TxCommit = (90 << 16) | 20,
    TxRollback = (90 << 16) | 30,
}
