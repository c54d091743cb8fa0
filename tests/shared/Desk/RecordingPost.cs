using System.Collections.Concurrent;
using NetworkBackend.Notifications;

namespace NetworkBackend.Tests.Desk;

/// <summary>Keeps what it is given to send.</summary>
internal sealed class RecordingPost : IMailSender
{
    public ConcurrentQueue<MailMessage> Sent { get; } = new();

    /// <summary>The address of each attempt.</summary>
    public ConcurrentQueue<string> Tried { get; } = new();

    /// <summary>Addresses whose messages are refused, and what that means.</summary>
    public ConcurrentDictionary<string, MailFault> Refused { get; } = new();

    /// <summary>True while no connection succeeds.</summary>
    public bool IsDown { get; set; }

    public int Probes { get; private set; }

    public bool IsConfigured { get; init; } = true;

    public string SiteUrl => "https://network.example";

    public IMailConnection Connect() => new Connection(this);

    private sealed class Connection(RecordingPost mailRecorder) : IMailConnection
    {
        public Task Probe(CancellationToken cancellation)
        {
            mailRecorder.Probes++;
            ThrowIfDown();
            return Task.CompletedTask;
        }

        public Task Send(MailMessage message, CancellationToken cancellation)
        {
            ThrowIfDown();
            mailRecorder.Tried.Enqueue(message.RecipientAddress);
            if (mailRecorder.Refused.TryGetValue(message.RecipientAddress, out var fault))
            {
                throw new MailException(fault, "no");
            }

            mailRecorder.Sent.Enqueue(message);
            return Task.CompletedTask;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        private void ThrowIfDown()
        {
            if (mailRecorder.IsDown)
            {
                throw new MailException(MailFault.Server, "down") { IsConnectionFailure = true };
            }
        }
    }
}
